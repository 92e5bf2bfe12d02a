// Makes elements, and changes only what is different: what has the focus keeps it while data comes in.

/** An element with properties and children. Text is never read as HTML. */
export function element(name, properties = {}, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

export function button(text, label, onclick) {
  return element("button", { type: "button", ariaLabel: label ?? text, onclick }, text);
}

/** A button that changes something. Read-only sessions do not see it. */
export function action(text, label, onclick) {
  return Object.assign(button(text, label, onclick), { className: "action" });
}

export function setText(target, text) {
  if (target.textContent !== text) {
    target.textContent = text;
  }
}

/** Gives a parent one child for each item, in their order; update(child, item) fills it. */
export function list(parent, items, keyOf, create, update) {
  const before = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  items.forEach((item, index) => {
    const key = String(keyOf(item));
    const child = before.get(key) ?? create(item);
    before.delete(key);
    child.dataset.key = key;
    if (parent.children[index] !== child) {
      parent.insertBefore(child, parent.children[index] ?? null);
    }
    update(child, item);
  });
  before.forEach((child) => child.remove());
}

/**
 * A table with a name for screen readers, in a box that scrolls. Columns that begin with # have numbers. show(items, keyOf, cellsOf) fills
 * it with texts and elements; an element of an earlier call stays if the cell is a function that fills it.
 */
export function table(label, columns, empty = "") {
  const names = columns.map((column) => column.replace("#", ""));
  const types = columns.map((column) => (column.startsWith("#") ? "number" : ""));
  const heads = names.map((name, index) => element("th", { scope: "col", className: types[index] }, name));
  const body = element("tbody");
  const none = element("p", { className: "quiet" }, "Loading…");
  const whole = element("table", { ariaLabel: label, hidden: true }, element("thead", {}, element("tr", {}, ...heads)), body);
  const box = element("div", {}, element("div", { className: "scroll" }, whole), none);
  const createRow = () => element("tr", {},
    ...types.map((className, index) => element(index === 0 ? "th" : "td", index === 0 ? { scope: "row" } : { className })));
  const show = (items, keyOf, cellsOf) => {
    whole.hidden = items.length === 0;
    none.hidden = items.length > 0;
    setText(none, empty);
    list(body, items, keyOf, createRow, (row, item) => cellsOf(item).forEach((cell, index) => {
      const target = row.children[index];
      if (typeof cell === "function") {
        cell(target);
      } else {
        setText(target, cell ?? "");
      }
    }));
  };
  return { box, body, heads, show };
}

/** For a cell: text with a class such as "error". */
export const coloured = (className, text) => (cell) => {
  setText(cell, text);
  cell.classList.remove("good", "warning", "error", "quiet");
  if (className) {
    cell.classList.add(className);
  }
};

/** For a cell whose elements are made once. */
export const once = (create) => (cell) => {
  if (!cell.firstChild) {
    cell.append(...[create()].flat());
  }
};

/** From this share on, a disk is so full that somebody should do something. */
const FULL = 0.85;

/** For a cell: a bar for a share from 0 to 1, with a label for screen readers. */
export const bar = (label, share, { text, fills = false } = {}) => (cell) => {
  if (!cell.firstChild) {
    cell.append(element("span", { className: "bar", role: "meter", ariaLabel: label, ariaValueMin: 0, ariaValueMax: 100 }, element("span")), element("span"));
  }
  const [meter, value] = cell.children;
  const known = share !== null && share !== undefined;
  meter.hidden = !known;
  meter.ariaValueNow = known ? Math.round(share * 100) : 0;
  meter.classList.toggle("error", fills && share >= FULL);
  meter.firstChild.style.width = percent(known ? Math.min(1, share) : 0);
  setText(value, known ? text ?? percent(share) : "unknown");
};

/** Links that switch between parts of a page, such as #security/users. */
export function tabs(label, page, names, current) {
  return element("nav", { className: "tabs", ariaLabel: label }, ...names.map((name) => {
    const link = element("a", { href: `#${page}/${name}` }, name[0].toUpperCase() + name.slice(1));
    if (name === current) {
      link.setAttribute("aria-current", "page");
    }
    return link;
  }));
}

/** A link to each directory above. Bytes that are no text are shown percent-encoded. */
export function crumbs(page, path) {
  const names = path.split("/").filter(Boolean);
  const links = names.map((name, index) => element("a", { href: `${page}/${names.slice(0, index + 1).join("/")}` }, readable(name)));
  return element("nav", { className: "crumbs", ariaLabel: "Directory" }, element("a", { href: page }, "All files"), ...links);
}

export function readable(name) {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Text fields and buttons in one line; submit(values) gets what was typed, and the form is emptied once it has succeeded. */
export function form(label, fields, submitText, submit) {
  const inputs = fields.map(({ text, options, ...properties }) => element("label", {}, element("span", {}, text),
    element(options ? "select" : "input", { required: true, ...properties }, ...(options ?? []).map((option) => element("option", {}, option)))));
  const whole = element("form", { className: "fields action", ariaLabel: label }, ...inputs, element("button", {}, submitText));
  whole.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (await submit(Object.fromEntries(new FormData(whole)))) {
      whole.reset();
    }
  });
  return whole;
}

const UNITS = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];

export function bytes(count) {
  if (count === null || count === undefined) {
    return "unknown";
  }
  const unit = Math.max(0, Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, count)) / 10)));
  const value = count / 1024 ** unit;
  return `${value.toFixed(unit === 0 || value >= 100 ? 0 : 1)} ${UNITS[unit]}`;
}

export function number(count) {
  return count === null || count === undefined ? "unknown" : count.toLocaleString("en", { maximumFractionDigits: count < 10 ? 1 : 0 });
}

export const percent = (share) => `${Math.round(share * 100)}%`;

export const time = (text) => new Date(text).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });

export function duration(seconds) {
  if (seconds === null || seconds === undefined || !Number.isFinite(seconds)) {
    return "unknown";
  }
  const [size, unit] = [[86400, "d"], [3600, "h"], [60, "min"]].find(([length]) => seconds >= 2 * length) ?? [1, "s"];
  return `${Math.round(seconds / size)} ${unit}`;
}

export function latency(micros) {
  return micros >= 10_000 ? `${Math.round(micros / 1000)} ms` : `${(micros / 1000).toFixed(2)} ms`;
}

// Directories and files: look, search, upload, download, change.

import { action, button, bytes, crumbs, element, setText, table, time } from "./elements.js";
import { showDetails } from "./details.js";
import { restore } from "./restore.js";
import { order, read } from "./server.js";
import { download, showTransfers, upload } from "./transfers.js";
import { chooseSnapshot, snapshotNotice } from "./versions.js";

export const title = "Files";

/** Rows are added as somebody scrolls to them. */
const ROWS = 200;
const SEARCH_PAUSE_MILLIS = 200;

const TYPES = ["directory", "regular", "symlink", "other"];
const ORDERS = {
  Name: (one, other) => TYPES.indexOf(one.type) - TYPES.indexOf(other.type) || compareNames(one.name, other.name),
  Size: (one, other) => other.size - one.size,
  Modified: (one, other) => (one.mtime < other.mtime ? 1 : one.mtime > other.mtime ? -1 : 0),
};
const compareNames = new Intl.Collator(undefined, { numeric: true }).compare;

/** The argument is a directory's path, percent-encoded because names are bytes. */
export function open(page, tools, argument) {
  const path = `/${argument}`.replace(/\/+$/, "") || "/";
  const inside = path === "/" ? "/" : `${path}/`;
  const search = element("input", { type: "search", placeholder: "Search", ariaLabel: "Search in this directory" });
  const picker = element("input", { type: "file", multiple: true, hidden: true });
  const rows = table("Files", ["Name", "#Size", "Modified", "Owner", "Access", ""], "No files.");
  const note = element("p", { className: "quiet" });
  const end = element("div");
  const notice = element("div");
  /** Null in a live directory. */
  let snapshot = null;
  let files = [];
  let shown = ROWS;
  let sorting = "Name";

  const again = () => (search.value.trim() ? find() : load());
  const act = async (change) => (await tools.act(change)) && again();

  const toolbar = element("div", { className: "toolbar" }, search,
      action("New directory", "New directory", async () => {
        const name = await tools.ask("Name of the new directory", "Create", { text: "" });
        if (name) {
          act(order("files", "make_directory", { path: inside + encodeURIComponent(name) }));
        }
      }),
      action("Upload", "Upload files", () => picker.click()), picker);
  const liveOnly = [search, ...toolbar.querySelectorAll(".action")];
  toolbar.append(button("Snapshots", "Choose a snapshot", () => chooseSnapshot(path, snapshot, tools)));
  page.append(crumbs("#files", path), notice, toolbar, rows.box, end, note, showTransfers());

  function setReadOnly(readOnly) {
    liveOnly.forEach((control) => {
      control.hidden = readOnly;
    });
  }
  // The listing tells whether this is a snapshot, or a real directory with that name.
  setReadOnly(path.split("/").includes(".snapshots"));

  function restoreEntry(file) {
    const parent = (text) => text.replace(/\/$/, "");
    const encodedName = file.encoded_path.slice(file.encoded_path.lastIndexOf("/"));
    const live = { path: `${parent(snapshot.live_path)}/${file.name}`, encoded_path: parent(snapshot.encoded_live_path) + encodedName };
    restore({ path: file.encoded_path, snapshot: snapshot.name, live }, tools);
  }

  function show() {
    const row = { open: (file) => showDetails(file, tools, again), download, restore: snapshot?.name ? restoreEntry : null };
    rows.show(files.slice(0, shown), (file) => file.encoded_path, (file) => cells(file, search.value.trim() !== "", row));
  }

  function setFiles(found, more, limit) {
    files = found.map((file) => ({ ...file, name: file.path.slice(file.path.lastIndexOf("/") + 1) })).sort(ORDERS[sorting]);
    shown = ROWS;
    setText(note, more ? `Showing only ${files.length} entries. ${limit}` : files.length > 20 ? `${files.length.toLocaleString("en")} entries` : "");
    show();
  }

  async function load() {
    const data = await tools.act(read("files", { path }));
    if (data && !search.value.trim()) {
      snapshot = data.snapshot;
      setReadOnly(snapshot !== null);
      notice.replaceChildren(...(snapshot ? [snapshotNotice(path, snapshot, tools)] : []));
      setFiles(data.entries, data.more, snapshot ? "Use dbfs ls to see the others." : "Search to find the others.");
    }
  }

  async function find() {
    const text = search.value.trim();
    const data = await tools.act(read("search", { path, text }));
    if (data && text === search.value.trim()) {
      setFiles(data.found, data.more, "Type more of the name.");
    }
  }

  rows.heads.slice(0, 3).forEach((head) => {
    const name = head.textContent;
    head.replaceChildren(button(name, `Sort by ${name.toLowerCase()}`, () => {
      sorting = name;
      files.sort(ORDERS[name]);
      show();
    }));
  });
  let timer;
  search.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(again, SEARCH_PAUSE_MILLIS);
  });
  const send = (chosen) => [...chosen].forEach((file) => upload(file, inside + encodeURIComponent(file.name), again));
  picker.addEventListener("change", () => {
    send(picker.files);
    picker.value = "";
  });
  page.ondragover = (event) => event.preventDefault();
  page.ondrop = (event) => {
    event.preventDefault();
    send(snapshot ? [] : event.dataTransfer.files);
  };
  const seen = new IntersectionObserver(([entry]) => {
    if (entry.isIntersecting && shown < files.length) {
      shown += ROWS;
      show();
    }
  }, { rootMargin: "1000px" });
  seen.observe(end);
  tools.atEnd(() => {
    seen.disconnect();
    clearTimeout(timer);
    page.ondragover = null;
    page.ondrop = null;
  });
  load();
}

function cells(file, found, { open, download: get, restore: put }) {
  return [
    (cell) => {
      if (!cell.firstChild) {
        const text = found ? file.path : file.name;
        cell.append(file.type === "directory"
          ? element("a", { className: "name directory", href: `#files${file.encoded_path}` }, text)
          : element("button", { type: "button", className: "name", onclick: () => open(file) }, text));
      }
    },
    file.type === "regular" ? bytes(file.size) : "",
    time(file.mtime),
    file.owner ?? String(file.uid),
    file.mode,
    (cell) => {
      if (!cell.firstChild) {
        cell.append(...(file.type === "regular" ? [button("Download", `Download ${file.name}`, () => get(file))] : []),
          ...(put ? [action("Restore", `Restore ${file.name}`, () => put(file))] : []),
          button("Details", `Details of ${file.name}`, () => open(file)));
      }
    },
  ];
}

// Where the space is, by directory and by owner, and the quotas.

import { action, bar, bytes, crumbs, element, number, once, readable, setText, table, tabs } from "./elements.js";
import { editQuota, quotaTable } from "./quotas.js";

export const title = "Space";

const PARTS = {
  directories: showDirectory,
  users: (page, tools) => showOwners(page, tools, "user"),
  groups: (page, tools) => showOwners(page, tools, "group"),
  quotas: showQuotas,
};

/** The argument names a tab. A percent-encoded path or filter may follow it. */
export function open(page, tools, argument) {
  const [wanted, ...rest] = argument.split("/");
  const part = Object.hasOwn(PARTS, wanted) ? wanted : "directories";
  page.append(tabs("Space", "space", Object.keys(PARTS), part));
  PARTS[part](page, tools, rest.filter(Boolean).join("/"));
}

const omitted = (which, shown, count) => (shown.length < count ? `Showing the ${which} ${number(shown.length)} of ${number(count)}.` : "");

function showDirectory(page, tools, below) {
  const path = `/${below}`;
  const own = quotaTable("This directory", "", tools);
  const rows = table("Subdirectories", ["Directory", "#Used", "Share", "#Files", "#Directories"], "No subdirectories.");
  const note = element("p", { className: "quiet" });
  page.append(crumbs("#space/directories", path), own.box, element("h2", {}, "Subdirectories"), rows.box, note);
  tools.follow("usage", { path }, ({ total, quota, directories, count }) => {
    own.show([quota]);
    rows.show(directories, (row) => row.encoded_path, (row) => [
      once(() => element("a", { className: "name directory", href: `#space/directories${row.encoded_path}` }, row.path.split("/").at(-1))),
      bytes(row.allocated_bytes),
      bar(`Share of ${row.path}`, row.allocated_bytes / Math.max(1, total.allocated_bytes)),
      number(row.files),
      number(row.directories),
    ]);
    setText(note, omitted("largest", directories, count));
  });
}

function showOwners(page, tools, by) {
  const rows = quotaTable(`Space by ${by}`, "No files.", tools);
  const note = element("p", { className: "quiet" });
  page.append(rows.box, note);
  tools.follow("owners", { by }, ({ owners, count }) => {
    rows.show(owners);
    setText(note, omitted("largest", owners, count));
  });
}

function showQuotas(page, tools, encodedFilter) {
  const filter = readable(encodedFilter);
  const input = element("input", { type: "search", placeholder: "Filter, then press Enter", ariaLabel: "Filter quotas", value: filter });
  const toolbar = element("form", { className: "toolbar" }, input, action("New quota", "New quota", () => editQuota(tools)));
  const warning = element("p", { className: "warning", role: "status" });
  const rows = quotaTable("Quotas", filter ? "No quota matches the filter." : "There are no quotas.", tools);
  const note = element("p", { className: "quiet" });
  toolbar.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = `#space/quotas/${encodeURIComponent(input.value.trim())}`;
  });
  page.append(toolbar, warning, rows.box, note);
  tools.follow("quotas", { filter }, ({ quotas, count, nearly_full: nearlyFull }) => {
    rows.show(quotas);
    setText(warning, nearlyFull === 0 ? "" : `${number(nearlyFull)} ${nearlyFull === 1 ? "quota is" : "quotas are"} at least 90% full.`);
    setText(note, omitted("fullest", quotas, count));
  });
}

// Earlier states in the file browser: the snapshots of a directory, and the versions of a file.

import { action, button, bytes, element, number, once, setText, table, time } from "./elements.js";
import { restore, restoreDeleted } from "./restore.js";
import { read } from "./server.js";
import { download } from "./transfers.js";

/** Rows of a list of snapshots that are shown at first, and that each "Show more" adds. */
const ROWS = 100;

/** Returns a link to a directory in a snapshot. The paths are percent-encoded, and below is empty or begins with a slash. */
export function snapshotLink(name, directory, below = "") {
  return element("a", { href: `#files${directory.replace(/\/$/, "")}/.snapshots/${encodeURIComponent(name)}${below}` }, name);
}

/** Returns a table with a filter, for any number of snapshots. show(snapshots) fills it. */
export function snapshotTable(columns, cellsOf) {
  let all = [];
  let shown = ROWS;
  const filter = element("input", { type: "search", placeholder: "Filter", ariaLabel: "Filter snapshots" });
  const toolbar = element("div", { className: "toolbar" }, filter);
  const rows = table("Snapshots", columns, "No snapshots.");
  const count = element("span", { className: "quiet" });
  const more = button("Show more", "Show more", () => {
    shown += ROWS;
    render();
  });
  const footer = element("p", { hidden: true }, more, " ", count);

  function render() {
    const text = filter.value.trim().toLowerCase();
    const matching = all.filter((snapshot) => !text || `${snapshot.name} ${snapshot.kind ?? ""} ${time(snapshot.time)}`.toLowerCase().includes(text));
    rows.show(matching.slice(0, shown), (snapshot) => snapshot.name, cellsOf);
    footer.hidden = matching.length <= shown;
    setText(count, `Showing the newest ${number(shown)} of ${number(matching.length)}.`);
  }

  filter.addEventListener("input", () => {
    shown = ROWS;
    render();
  });
  return {
    box: element("div", {}, toolbar, rows.box, footer),
    toolbar,
    show(snapshots) {
      all = snapshots;
      render();
    },
  };
}

function showDialog(tools, heading, ...contents) {
  const dialog = element("dialog", { className: "details", ariaLabel: heading });
  dialog.append(element("div", { className: "headed" }, element("h2", {}, heading), button("Close", "Close", () => dialog.close())), ...contents);
  tools.showDialog(dialog);
  return dialog;
}

/** Lists the snapshots in which the open directory can be viewed. snapshot is that field of its listing. */
export async function chooseSnapshot(path, snapshot, tools) {
  const directory = snapshot?.encoded_directory ?? path;
  const below = snapshot ? snapshot.encoded_live_path.slice(directory === "/" ? 0 : directory.length) : "";
  const data = await tools.act(read("file_snapshots", { path: directory }));
  if (data) {
    const rows = snapshotTable(["Snapshot", "Taken"], ({ name, time: taken }) => [once(() => snapshotLink(name, directory, below)), time(taken)]);
    rows.show(data.snapshots);
    const dialog = showDialog(tools, "Snapshots of this directory", rows.box);
    rows.box.addEventListener("click", (event) => event.target.closest("a") && dialog.close());
  }
}

/** Returns the notice above a directory in a snapshot. */
export function snapshotNotice(path, snapshot, tools) {
  const source = { path, snapshot: snapshot.name, live: { path: snapshot.live_path, encoded_path: snapshot.encoded_live_path } };
  const actions = snapshot.name === null ? [] : [
    action("Restore this directory", "Restore this directory", () => restore(source, tools)),
    action("Restore deleted files", "Restore deleted files", () => restoreDeleted(source, tools)),
  ];
  return element("div", { className: "notice", role: "note" },
    element("strong", {}, snapshot.name === null ? "Snapshots (read-only)" : `Snapshot ${snapshot.name} (read-only)`),
    element("a", { href: `#files${snapshot.encoded_directory}` }, "Back to the live files"), ...actions);
}

/** Lists the distinct versions of a live path. restored() is called when one of them has been restored. */
export async function showVersions(live, tools, restored) {
  const data = await tools.act(read("versions", { path: live.encoded_path }));
  if (!data) {
    return;
  }
  const rows = table("Versions", ["Modified", "#Size", "First snapshot", "#Snapshots", ""], "No versions.");
  rows.box.className = "versions";
  const note = element("p", { className: "quiet" }, data.more ? `Showing only the newest ${number(data.versions.length)} versions.` : "");
  const dialog = showDialog(tools, `Versions of ${live.path}`, rows.box, note);
  rows.show(data.versions, (version) => version.first_snapshot?.name ?? "", ({ file, current, first_snapshot: first, snapshot_count: count }) => {
    const which = first ? `the version of ${first.name}` : "the current version";
    const get = button("Download", `Download ${which}`, () => download(file));
    const put = action("Restore", `Restore ${which}`, () => {
      dialog.close();
      restore({ path: file.encoded_path, snapshot: first.name, live }, tools, restored);
    });
    return [
      time(file.mtime) + (current ? " (current)" : ""),
      file.type === "regular" ? bytes(file.size) : file.type,
      first?.name,
      number(count),
      once(() => [...(first && !current ? [put] : []), ...(file.type === "regular" ? [get] : [])]),
    ];
  });
}

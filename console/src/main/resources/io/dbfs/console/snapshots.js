// The system's snapshots: their list, the space that they hold, and their creation and deletion.

import { action, bytes, element, form, number, once, setText, time } from "./elements.js";
import { showSchedule } from "./schedule.js";
import { order } from "./server.js";
import { snapshotLink, snapshotTable } from "./versions.js";

export const title = "Snapshots";

/** The names of this many snapshots fit into one request. */
const SELECTED_MAX = 100;

const describeSpace = (space) => `${bytes(space.data_bytes)} on all replicas and ${bytes(space.metadata_bytes)} of metadata`;

/** Returns a sentence with the number of snapshots and the space that only they hold. */
export function summary(count, held) {
  const what = count === 1 ? "1 snapshot holds" : `${number(count)} snapshots hold`;
  return count === 0 ? "There are no snapshots." : `${what} ${describeSpace(held)} in addition to the live files.`;
}

export function open(page, tools) {
  const space = element("p", { className: "space" });
  const note = element("p", { className: "warning", role: "status" });
  const selected = new Set();
  const removeSelected = action("Delete selected", "Delete selected", () => remove([...selected]));
  const schedule = showSchedule(tools);
  const rows = snapshotTable(["Snapshot", "Taken", "Kind", "Expires", ""], (snapshot) => [
    once(() => [checkbox(snapshot.name), snapshotLink(snapshot.name, "/")]),
    time(snapshot.time),
    snapshot.kind,
    snapshot.expires ? time(snapshot.expires) : "",
    once(() => action("Delete", `Delete ${snapshot.name}`, () => remove([snapshot.name]))),
  ]);
  const name = { name: "name", text: "Name (optional)", required: false, maxLength: 128 };
  rows.toolbar.append(removeSelected);
  removeSelected.disabled = true;
  page.append(space, form("New snapshot", [name], "Take snapshot", create), note, schedule.box, element("h2", {}, "All snapshots"), rows.box);

  function checkbox(snapshot) {
    const box = element("input", { type: "checkbox", className: "action", ariaLabel: `Select ${snapshot}`, checked: selected.has(snapshot) });
    box.addEventListener("change", () => {
      selected[box.checked ? "add" : "delete"](snapshot);
      showSelection();
    });
    return box;
  }

  function showSelection() {
    removeSelected.disabled = selected.size === 0 || selected.size > SELECTED_MAX;
    const limit = selected.size > SELECTED_MAX ? `; the limit is ${SELECTED_MAX}` : "";
    setText(removeSelected, selected.size === 0 ? "Delete selected" : `Delete selected (${selected.size}${limit})`);
    removeSelected.ariaLabel = removeSelected.textContent;
  }

  async function create(values) {
    const created = await tools.act(order("snapshots", "create", values));
    const mounts = created?.unflushed_mounts ?? [];
    setText(note, mounts.length === 0 ? "" : `Snapshot ${created.name} lacks the buffered changes of these mounts: ${mounts.join(", ")}`);
    return created;
  }

  /** Prevents a second confirmation while the first one is being prepared. */
  let estimating = false;

  async function remove(snapshots) {
    if (estimating) {
      return;
    }
    const names = snapshots.join(",");
    estimating = true;
    setText(note, "Estimating the space that the deletion frees…");
    const effect = await order("snapshots", "estimate", { names }).then(
      ({ freed }) => `This frees ${bytes(freed.data_bytes)} on all replicas and at least ${bytes(freed.metadata_bytes)} of metadata.`,
      (refusal) => `The space that this frees is unknown (${refusal.message}).`);
    estimating = false;
    setText(note, "");
    const what = snapshots.length === 1 ? `snapshot ${names}` : `${snapshots.length} snapshots`;
    if (note.isConnected && (await tools.ask(`Delete ${what}? ${effect} It cannot be undone.`, "Delete"))) {
      tools.act(order("snapshots", "delete", { names }));
    }
  }

  tools.follow("snapshots", {}, (data) => {
    const existing = new Set(data.snapshots.map((snapshot) => snapshot.name));
    [...selected].filter((snapshot) => !existing.has(snapshot)).forEach((snapshot) => selected.delete(snapshot));
    showSelection();
    setText(space, summary(data.snapshots.length, data.held));
    schedule.show(data.schedule);
    rows.show(data.snapshots.reverse());
  });
}

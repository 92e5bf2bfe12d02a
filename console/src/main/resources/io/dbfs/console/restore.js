// Restores files and directories from snapshots. The progress is shown with the uploads and downloads.
//
// A source has the percent-encoded path in the snapshot, the name of the snapshot, and live: the same path outside the snapshot, as
// path and encoded_path.

import { bytes, number } from "./elements.js";
import { order, read } from "./server.js";
import { add, persist, render } from "./transfers.js";

const POLL_MILLIS = 1000;

/** Asks for the target, and for a confirmation if it exists. done() is called after a successful restore. */
export async function restore(source, tools, done = () => {}) {
  const { live } = source;
  const typed = await tools.ask(`Restore ${live.path} from snapshot ${source.snapshot} to this path:`, "Restore", { text: live.path });
  if (!typed) {
    return;
  }
  const to = encodeTarget(typed, live);
  const target = await tools.act(read("file", { path: to }).catch((refusal) => (refusal.status === 404 ? {} : Promise.reject(refusal))));
  if (!target) {
    return;
  }
  const everything = target.type === "directory" ? " and everything in it" : "";
  const question = `${typed} exists. Replace it${everything}? Changes that are in no snapshot are lost.`;
  if (!target.type || (await tools.ask(question, "Replace"))) {
    // Without a target, the server also restores deleted parent directories.
    start(typed, { path: source.path, ...(to === live.encoded_path ? {} : { to }), existing: target.type ? "replace" : "refuse" }, done);
  }
}

/** Adds the entries that a live directory has lost since the snapshot. */
export async function restoreDeleted(source, tools) {
  const question = `Restore the files that were deleted from ${source.live.path} since snapshot ${source.snapshot}? Existing files are not changed.`;
  if (await tools.ask(question, "Restore")) {
    start(source.live.path, { path: source.path, existing: "complete" }, () => {});
  }
}

/** Names that were not edited keep their bytes, which need not be valid text. */
function encodeTarget(typed, live) {
  const shown = live.path.split("/");
  const encoded = live.encoded_path.split("/");
  return typed.split("/").map((name, index) => (name === shown[index] ? encoded[index] : encodeURIComponent(name))).join("/");
}

function start(name, values, done) {
  add({ name, verb: "Restore", summary: "starting", run: (transfer) => run(transfer, values), done });
}

async function run(transfer, values) {
  // This request is never repeated, because the restore may have started.
  let job = await order("files", "restore", values);
  const { id } = job;
  transfer.cancel = () => order("files", "cancel_restore", { id });
  for (;;) {
    transfer.summary = `${count(job.files, "file", "files")}, ${count(job.directories, "directory", "directories")}, ${bytes(job.shared_bytes + job.copied_bytes)}`;
    render();
    if (job.state !== "running") {
      break;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
    job = transfer.cancelled ? await transfer.cancel() : await poll(transfer, id);
  }
  if (job.state !== "done") {
    throw new Error(job.error ?? job.state);
  }
}

async function poll(transfer, id) {
  const job = (await persist(transfer, () => read("restores"))).find((listed) => listed.id === id);
  if (!job) {
    throw new Error("the session ended during the restore; check the target, and restore it again if necessary");
  }
  return job;
}

const count = (value, one, many) => `${number(value)} ${value === 1 ? one : many}`;

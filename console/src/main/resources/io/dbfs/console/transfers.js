// Uploads and downloads: in parts, from where they stand after an interruption, also after another login. They go on while other pages are open.

import { button, bytes, duration, element, list, setText } from "./elements.js";
import { nextLogin, order, read, readContent, writeContent } from "./server.js";

const PART_BYTES_MIN = 64 << 10;
const PART_BYTES_MAX = 4 << 20;
/** Well below the ten seconds that a request may take, and above the time for a sync on busy servers: parts would shrink to the minimum. */
const PART_SECONDS = 3;
const RETRY_MILLIS = 1000;
const AT_ONCE = 2;

const transfers = [];
const panel = element("section", { className: "transfers", ariaLabel: "Uploads, downloads and restores" });

export function showTransfers() {
  render();
  return panel;
}

/** Sends a file; done() is called when it is there. */
export function upload(file, path, done) {
  add({ name: file.name, size: file.size, verb: "Upload", run: (transfer) => send(transfer, file, path), done });
}

/** Fetches a file as a listing describes it, and gives it to the browser to store. */
export function download(file) {
  const name = file.path.slice(file.path.lastIndexOf("/") + 1);
  add({ name, size: file.size, verb: "Download", run: (transfer) => fetchAll(transfer, file, name), done() {} });
}

/** Queues a transfer. One without a size has a summary, which describes its progress. */
export function add(transfer) {
  transfers.push(Object.assign(transfer, { state: "waits", at: 0, key: `${Date.now()} ${transfers.length}`, partBytes: PART_BYTES_MIN }));
  startNext();
}

async function startNext() {
  render();
  const next = transfers.find((transfer) => transfer.state === "waits");
  if (!next || transfers.filter((transfer) => transfer.state === "runs").length >= AT_ONCE) {
    return;
  }
  next.state = "runs";
  next.begun = Date.now();
  startNext();
  try {
    await next.run(next);
    next.state = "done";
    next.done();
  } catch (refusal) {
    next.state = next.cancelled ? "cancelled" : "failed";
    next.problem = refusal.message;
  }
  startNext();
}

/** Does one step again until it succeeds, is refused for a reason that stays, or the person has enough. */
export async function persist(transfer, step) {
  for (;;) {
    if (transfer.cancelled) {
      throw new Error("cancelled");
    }
    try {
      const result = await step();
      transfer.problem = "";
      return result;
    } catch (refusal) {
      if (refusal.status === 401) {
        transfer.problem = "resumes after you log in";
        render();
        await nextLogin();
      } else if (refusal.status === 0 || refusal.status >= 500) {
        // The part may have been too large for a network that has become slow.
        transfer.partBytes = PART_BYTES_MIN;
        transfer.problem = `interrupted: ${refusal.message}`;
        render();
        await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
      } else {
        throw refusal;
      }
    }
  }
}

/** Passes parts of a good size to move(offset, length), which returns how far it has come. */
async function inParts(transfer, move) {
  do {
    const begun = performance.now();
    let length;
    transfer.at = await persist(transfer, () => {
      length = Math.min(transfer.partBytes, transfer.size - transfer.at);
      return move(transfer.at, length);
    });
    const seconds = (performance.now() - begun) / 1000;
    const fitting = length * Math.min(2, PART_SECONDS / seconds);
    if (length === transfer.partBytes) {
      transfer.partBytes = Math.round(Math.min(PART_BYTES_MAX, Math.max(PART_BYTES_MIN, fitting)));
    }
    render();
  } while (transfer.at < transfer.size);
}

async function send(transfer, file, path) {
  const begun = await persist(transfer, () => order("files", "upload", { path, size: file.size, modified_millis: file.lastModified, replace: true }));
  const id = begun.transfer;
  transfer.cancel = () => order("files", "cancel", { transfer: id });
  let uncertain = false;
  await inParts(transfer, async (offset, length) => {
    if (uncertain) {
      const stands = await position(id, path, file.size);
      if (stands !== offset) {
        return stands;
      }
    }
    uncertain = true;
    await writeContent({ transfer: id, offset, last: offset + length === file.size }, file.slice(offset, offset + length));
    uncertain = false;
    return offset + length;
  });
}

/** Where an upload goes on whose last reply was lost. It is not listed once it is complete. */
async function position(id, path, size) {
  const known = (await read("transfers")).find((transfer) => transfer.id === id);
  if (known) {
    return known.committed_bytes;
  }
  const file = await read("file", { path });
  if (file.size !== size) {
    throw new Error("the upload was cancelled elsewhere");
  }
  return size;
}

async function fetchAll(transfer, file, name) {
  const parts = [];
  let version;
  if (file.size > 0) {
    await inParts(transfer, async (offset, length) => {
      const part = await readContent({ path: file.encoded_path, offset, length });
      version ??= part.version;
      if (part.version !== version || part.blob.size !== length) {
        throw new Error("the file changed during the download; download it again");
      }
      parts.push(part.blob);
      return offset + length;
    });
  }
  // Without a type, the browser guesses one and adds its extension to the name.
  const address = URL.createObjectURL(new Blob(parts, { type: "application/octet-stream" }));
  element("a", { href: address, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

export function render() {
  panel.hidden = transfers.length === 0;
  list(panel, transfers, (transfer) => transfer.key, create, show);
}

function create(transfer) {
  const stop = button("Cancel", `Cancel ${transfer.name}`, async () => {
    if (transfer.state === "waits" || transfer.state === "runs") {
      transfer.cancelled = true;
      transfer.state = transfer.state === "waits" ? "cancelled" : transfer.state;
      await transfer.cancel?.().catch(() => {});
    } else {
      transfers.splice(transfers.indexOf(transfer), 1);
    }
    render();
  });
  return element("div", {}, element("strong", {}, `${transfer.verb} ${transfer.name}`), element("progress", { max: 1, ariaLabel: transfer.name }),
    element("span"), stop);
}

function show(row, transfer) {
  const [, progress, text, stop] = row.children;
  if (transfer.summary && transfer.state === "runs") {
    progress.removeAttribute("value");
  } else {
    progress.value = transfer.state === "done" ? 1 : transfer.at / Math.max(1, transfer.size ?? 0);
  }
  const seconds = (Date.now() - transfer.begun) / 1000;
  const left = transfer.at > 0 ? `, ${duration((transfer.size / transfer.at - 1) * seconds)} left` : "";
  const texts = {
    waits: "queued",
    runs: transfer.problem || transfer.summary || `${bytes(transfer.at)} of ${bytes(transfer.size)}${left}`,
    done: `${transfer.summary ?? bytes(transfer.size)}, done`,
    failed: transfer.problem,
    cancelled: "cancelled",
  };
  setText(text, texts[transfer.state]);
  text.className = transfer.state === "failed" ? "error" : transfer.problem && transfer.state === "runs" ? "warning" : "quiet";
  setText(stop, transfer.state === "waits" || transfer.state === "runs" ? "Cancel" : "Dismiss");
}

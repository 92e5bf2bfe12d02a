// One file: its attributes and tags, where its copies are, and what can be done with it.

import { action, button, bytes, element, setText, time } from "./elements.js";
import { restore } from "./restore.js";
import { order, read } from "./server.js";
import { download } from "./transfers.js";
import { showVersions } from "./versions.js";
import { showCopies } from "./why.js";

/** Opens a dialog; changed() is called when the file is not as it was. */
export async function showDetails({ encoded_path: path }, tools, changed) {
  const file = await tools.act(read("file", { path }));
  if (!file) {
    return;
  }
  const dialog = element("dialog", { className: "details", ariaLabel: `Details of ${file.path}` });
  const problem = element("p", { className: "error", role: "alert" });
  const tags = element("div", { className: "tags" });
  const act = async (change) => {
    try {
      await change;
      setText(problem, "");
      return true;
    } catch (refusal) {
      setText(problem, refusal.message);
      return false;
    }
  };

  const setTag = async (name, value) => {
    if (await act(order("files", "tag", { path, name, value }))) {
      showTags((await read("file", { path })).tags);
    }
  };
  function showTags(all) {
    const name = element("input", { placeholder: "Tag", ariaLabel: "Tag name", required: true });
    const value = element("input", { placeholder: "Value", ariaLabel: "Tag value", required: true });
    const add = element("form", { className: "action" }, name, value, element("button", {}, "Add"));
    add.addEventListener("submit", (event) => {
      event.preventDefault();
      setTag(name.value, value.value);
    });
    tags.replaceChildren(...Object.entries(all).map(([key, text]) =>
      element("span", { className: "tag" }, `${key}: ${text}`, action("×", `Delete tag ${key}`, () => setTag(key, "")))), add);
  }
  showTags(file.tags);
  const { snapshot } = file;
  tags.classList.toggle("read-only", snapshot !== null);

  const leave = () => {
    dialog.close();
    changed();
  };
  const rename = action("Rename or move", "Rename or move", async () => {
    const to = await tools.ask("New path", "Move", { text: file.path });
    if (to && (await act(order("files", "rename", { path, to: encodeURI(to) })))) {
      leave();
    }
  });
  const remove = action("Delete", "Delete", async () => {
    const everything = file.type === "directory" ? " and everything in it" : "";
    if ((await tools.ask(`Delete ${file.path}${everything}? This cannot be undone.`, "Delete"))
      && (await act(order("files", "delete", { path, recursive: file.type === "directory" })))) {
      leave();
    }
  });
  const live = snapshot ? { path: snapshot.live_path, encoded_path: snapshot.encoded_live_path } : file;
  const versions = button("Versions", "Versions", () => {
    dialog.close();
    showVersions(live, tools, changed);
  });
  const restoreThis = action("Restore", "Restore", () => {
    dialog.close();
    restore({ path, snapshot: snapshot.name, live }, tools);
  });
  const changes = !snapshot ? [rename, remove] : snapshot.name ? [restoreThis] : [];
  const facts = {
    Type: file.type,
    Size: file.type === "regular" ? `${bytes(file.size)} (${file.size.toLocaleString("en")} bytes)` : null,
    Target: file.target,
    Modified: time(file.mtime),
    Changed: time(file.ctime),
    Owner: file.owner ? `${file.owner} (${file.uid})` : String(file.uid),
    Group: file.group ? `${file.group} (${file.gid})` : String(file.gid),
    Access: file.mode,
    Links: String(file.links),
    Inode: String(file.inode),
  };
  dialog.append(
    element("div", { className: "headed" }, element("h2", {}, file.path), button("Close", "Close", () => dialog.close())),
    problem,
    element("dl", {}, ...Object.entries(facts).filter(([, value]) => value !== null)
      .flatMap(([name, value]) => [element("dt", {}, name), element("dd", {}, value)])),
    element("h3", {}, "Tags"), tags,
    element("div", { className: "toolbar" }, ...(file.type === "regular" ? [button("Download", "Download", () => download(file)), versions] : []), ...changes));
  if (tools.administers() && file.type === "regular" && !snapshot) {
    dialog.append(showCopies(path));
  }
  tools.showDialog(dialog);
}

// Tables of quotas, and the dialog that changes one.

import { action, bar, button, bytes, coloured, element, number, once, setText, table } from "./elements.js";
import { order } from "./server.js";

const UNITS = [[2 ** 40, "T"], [2 ** 30, "G"], [2 ** 20, "M"], [2 ** 10, "K"], [1, ""]];

/** Returns an exact size in the syntax that the server reads. */
function exactSize(count) {
  const [size, unit] = UNITS.find(([length]) => count % length === 0);
  return `${count / size}${unit}`;
}

const label = (quota) => quota.path ?? `${quota.kind} ${quota.name ? `${quota.name} (${quota.id})` : quota.id}`;
const subject = (quota) => (quota.path ? { path: quota.encoded_path } : { [quota.kind]: String(quota.id) });
const field = (text, control) => element("label", {}, element("span", {}, text), control);

/** Returns a table for quotas and for subjects that have none. show(quotas) fills it. */
export function quotaTable(name, empty, tools) {
  const rows = table(name, ["Subject", "#Used", "#Limit", "#Inodes", "#Inode limit", "Full", "", ""], empty);
  const key = (quota) => [quota.kind, quota.id, quota.encoded_path, quota.limit_bytes, quota.limit_inodes].join(" ");
  const isLimited = (quota) => Boolean(quota.limit_bytes || quota.limit_inodes);

  async function remove(quota) {
    if (await tools.ask(`Remove the quota of ${label(quota)}?`, "Remove")) {
      tools.act(order("quotas", "remove", subject(quota)));
    }
  }

  const cells = (quota) => [
    quota.path ? once(() => element("a", { href: `#space/directories${quota.encoded_path}` }, quota.path)) : label(quota),
    bytes(quota.used_bytes),
    quota.limit_bytes ? bytes(quota.limit_bytes) : "",
    number(quota.used_inodes),
    quota.limit_inodes ? number(quota.limit_inodes) : "",
    isLimited(quota) ? bar(`Fullness of ${label(quota)}`, quota.fullness, { fills: quota.nearly_full }) : "",
    coloured("warning", quota.fullness >= 1 ? "full" : quota.nearly_full ? "nearly full" : ""),
    once(() => [
      action("Set quota", `Set the quota of ${label(quota)}`, () => editQuota(tools, quota)),
      ...(isLimited(quota) ? [action("Remove", `Remove the quota of ${label(quota)}`, () => remove(quota))] : []),
    ]),
  ];
  return { box: rows.box, show: (quotas) => rows.show(quotas, key, cells) };
}

function warnings({ quota, ignoring_mounts: ignoring, unconfirmed_mounts: unconfirmed }) {
  const exceeded = quota.used_bytes > (quota.limit_bytes ?? Infinity) || quota.used_inodes > (quota.limit_inodes ?? Infinity);
  return [
    exceeded && "The quota is already exceeded. The existing files are kept, but nothing can be added.",
    ignoring.length > 0 && `These mounts ignore quotas until they are upgraded: ${ignoring.join(", ")}.`,
    unconfirmed.length > 0 && `These mounts have not confirmed the quota yet: ${unconfirmed.join(", ")}.`,
  ].filter(Boolean).join(" ");
}

/** Opens the dialog for the limits of a subject. Without a subject, it asks for one. */
export function editQuota(tools, quota = null) {
  const dialog = element("dialog", { ariaLabel: "Quota" });
  const problem = element("p", { className: "error", role: "alert" });
  const kind = element("select", { name: "kind" }, ...["directory", "user", "group"].map((name) => element("option", {}, name)));
  const who = element("input", { name: "subject", required: true });
  const size = element("input", { name: "bytes", placeholder: "unlimited", value: quota?.limit_bytes ? exactSize(quota.limit_bytes) : "" });
  const inodes = element("input", { name: "inodes", placeholder: "unlimited", value: quota?.limit_inodes ?? "" });
  const save = element("button", { className: "main" }, "Save");
  const editor = element("form", {},
    element("p", {}, quota ? `Quota of ${label(quota)}` : "New quota"), problem,
    element("div", { className: "fields" }, ...(quota ? [] : [field("Kind", kind), field("Path, name or ID", who)]),
      field("Space, such as 100G", size), field("Inodes", inodes)),
    element("div", { className: "answers" }, save, button("Cancel", "Cancel", () => dialog.close())));
  const typed = () => (kind.value === "directory" ? { path: encodeURIComponent(who.value) } : { [kind.value]: who.value });
  // The subject of a new quota may already have a limit, which an empty field must not remove.
  const limit = (input) => input.value.trim() || (quota ? "unlimited" : "");
  editor.addEventListener("submit", async (event) => {
    event.preventDefault();
    save.disabled = true;
    try {
      const warning = warnings(await order("quotas", "set", { ...(quota ? subject(quota) : typed()), bytes: limit(size), inodes: limit(inodes) }));
      dialog.close();
      if (warning) {
        tools.ask(warning, "Done");
      }
    } catch (refusal) {
      setText(problem, refusal.message);
      save.disabled = false;
    }
  });
  dialog.append(editor);
  tools.showDialog(dialog);
}

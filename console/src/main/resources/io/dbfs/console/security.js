// Who belongs to the system and who may use it: tokens, certificates, users, exports, and what was done.

import { action, coloured, element, form, once, setText, table, tabs, time } from "./elements.js";
import { order } from "./server.js";

export const title = "Security";

const PARTS = { tokens, certificates, users, exports, audit };
const ROLES = ["node,mount", "mount", "node", "supernode,node,mount", "gateway", "client", "admin"];
const SAVE = "Copy this now: it cannot be shown again.";

export function open(page, tools, argument) {
  const part = argument in PARTS ? argument : "tokens";
  page.append(tabs("Sections", "security", Object.keys(PARTS), part));
  PARTS[part](page, tools);
}

/** A button that asks first. */
const asked = (tools, text, question, run) => once(() => action(text, `${text}: ${question}`, async () => {
  if (await tools.ask(question, text)) {
    tools.act(run());
  }
}));

/** Makes something that has a secret, and shows that once. */
const made = (tools, page, verb, secret = "token") => async (values) => {
  const result = await tools.act(order(page, verb, values));
  if (result) {
    await tools.reveal(SAVE, result[secret]);
  }
  return result;
};

function tokens(page, tools) {
  const rows = table("Tokens", ["Token", "Roles", "Used", "Expires", "Created by", ""], "No join tokens.");
  page.append(element("p", { className: "quiet" }, "Hosts use a token to join the system."), form("New token", [
    { name: "roles", text: "Roles", options: ROLES },
    { name: "uses", text: "Uses", type: "number", value: 1, min: 1, max: 1000000 },
    { name: "lifetime", text: "Lifetime, such as 12h", value: "1h" },
  ], "Create token", made(tools, "tokens", "create")), rows.box);
  tools.follow("tokens", {}, (data) => rows.show(data, (token) => token.id, (token) => [
    token.id, token.roles.join(", "), `${token.used} of ${token.uses}`, time(token.expires), token.creator,
    asked(tools, "Revoke", `Revoke token ${token.id}? It can no longer be used to join.`, () => order("tokens", "revoke", { id: token.id })),
  ]));
}

function certificates(page, tools) {
  const rows = table("Certificates", ["Holder", "State", "Issued", "Expires", "Limited to", ""]);
  page.append(rows.box);
  tools.follow("certificates", {}, (data) => rows.show(data, (one) => one.serial, (one) => [
    `${one.role}/${one.name}`, coloured(one.revoked ? "quiet" : "good", one.revoked ? "revoked" : "valid"), time(one.issued), time(one.expires),
    one.export ? `export ${one.export}` : "",
    one.revoked ? (cell) => cell.replaceChildren() : asked(tools, "Revoke", `Revoke all certificates of ${one.role}/${one.name}? Servers will reject this holder.`,
      () => order("certificates", "revoke", { role: one.role, name: one.name })),
  ]));
}

/** The S3 keys of a user, each with a button that revokes it. The cell is rebuilt only when they change, so that a button keeps the focus. */
const s3Keys = (tools, user) => (cell) => {
  const ids = user.s3_keys.map((key) => key.id);
  if (cell.dataset.keys === ids.join()) {
    return;
  }
  cell.dataset.keys = ids.join();
  cell.replaceChildren(...ids.map((id) => element("div", {}, `${id} `, action("Revoke", `Revoke S3 key ${id}`, async () => {
    if (await tools.ask(`Revoke S3 key ${id} of ${user.name}? Its clients and presigned URLs will be rejected.`, "Revoke")) {
      tools.act(order("users", "revoke_s3_key", { name: user.name, id }));
    }
  }))));
};

function users(page, tools) {
  const rows = table("Users", ["User", "#User ID", "#Group ID", "Tokens", "S3 keys", ""], "No users yet.");
  page.append(element("p", { className: "quiet" }, "Users access their files with a token, in the console or from programs without a mount, and with a key from S3 clients."), form("New user", [
    { name: "name", text: "Name", pattern: "[A-Za-z0-9._\\-]{1,63}" },
    { name: "uid", text: "User ID", type: "number", min: 0, max: 4294967294 },
    { name: "gid", text: "Group ID", type: "number", min: 0, max: 4294967294 },
  ], "Add user", (values) => tools.act(order("users", "add", values))), rows.box);
  const token = made(tools, "users", "create_token");
  const s3Key = made(tools, "users", "create_s3_key", "profile");
  tools.follow("users", {}, (data) => rows.show(data, (user) => user.name, (user) => [
    user.name, String(user.uid), String(user.gid),
    user.tokens.map((one) => `${one.id} until ${time(one.expires)}`).join(", "),
    s3Keys(tools, user),
    once(() => [
      action("New token", `New token for ${user.name}`, () => token({ name: user.name, lifetime: "90d" })),
      action("New S3 key", `New S3 key for ${user.name}`, () => s3Key({ name: user.name })),
      action("Remove", `Remove ${user.name}`, async () => {
        if (await tools.ask(`Remove user ${user.name} and all of the user's tokens and S3 keys? The files are kept.`, "Remove")) {
          tools.act(order("users", "remove", { name: user.name }));
        }
      }),
    ]),
  ]));
}

function exports(page, tools) {
  const rows = table("Exports", ["Export", "Directory", "Access", "Squash", "From", ""], "No exports. Every mount can access the whole filesystem.");
  page.append(element("p", { className: "quiet" }, "An export restricts mounts to one directory."), form("New export", [
    { name: "name", text: "Name", pattern: "[A-Za-z0-9._\\-]{1,63}" },
    { name: "path", text: "Directory", placeholder: "/projects" },
    { name: "access", text: "Access", options: ["write", "read"] },
  ], "Create export", ({ name, path, access }) =>
    tools.act(order("exports", "create", { name, path: encodeURI(path), read_only: access === "read" }))), rows.box);
  tools.follow("exports", {}, (data) => rows.show(data, (one) => one.name, (one) => [
    one.name, one.path || "(removed)", one.read_only ? "read" : one.no_delete ? "write, no delete" : "write",
    one.squash === "none" ? "none" : `${one.squash} to ${one.anonymous}`, one.from.join(", ") || "any address",
    asked(tools, "Remove", `Remove export ${one.name}? Its mounts will lose access. The files are kept.`,
      () => order("exports", "remove", { name: one.name })),
  ]));
}

function audit(page, tools) {
  const rows = table("Audit log", ["Time", "Supernode", "User", "From", "Action", "Subject", "Outcome"], "No entries yet.");
  const missing = element("p", { className: "warning" });
  page.append(element("p", { className: "quiet" }, "The latest entries of all supernode processes."), missing, rows.box);
  tools.follow("audits", {}, ({ entries, missing: processes }) => {
    setText(missing, processes.length ? `The logs of these processes cannot be read: ${processes.join(", ")}` : "");
    rows.show(entries.map((line, index) => ({ ...line, key: entries.length - index })), (line) => `${line.time} ${line.key}`, (line) => [
      time(line.time), line.process, line.by ?? "unknown", line.from, line.action, line.subject, coloured(line.outcome === "done" ? "" : "warning", line.outcome),
    ]);
  });
}

// Who mounts the system, what each mount, user or directory does, and which files are locked.

import { bytes, coloured, element, latency, number, table, tabs } from "./elements.js";

export const title = "Mounts";

const BY = ["mounts", "users", "directories", "locks"];

export function open(page, tools, argument) {
  const by = BY.includes(argument) ? argument : "mounts";
  page.append(tabs("View", "mounts", BY, by));
  if (by === "locks") {
    showLocks(page, tools);
  } else if (by === "mounts") {
    showMounts(page, tools);
  } else {
    showBusiest(page, tools, by);
  }
}

const busy = (activity) => (activity
  ? [`${number(activity.operations_per_second)}/s`, `${bytes(activity.bytes_per_second)}/s`, latency(activity.latency_seconds * 1e6)]
  : ["0/s", "0 B/s", "–"]);

const rate = (count) => (count === null ? "unknown" : `${bytes(count)}/s`);

function showMounts(page, tools) {
  const mounts = table("Mounts", ["Mount", "State", "#Operations", "#Throughput", "#Latency", "#Read", "#Written", "Version"], "No mounts.");
  page.append(mounts.box);
  tools.follow("mounts", {}, (data) => mounts.show(data.mounts, (mount) => mount.session, (mount) => [
    `${mount.host}:${mount.mount_point}`,
    coloured(mount.health === "healthy" ? "good" : "warning", mount.health),
    ...busy(mount.activity),
    ...["read", "written"].map((direction) => rate(mount.activity ? mount.activity[`${direction}_bytes_per_second`] : 0)),
    mount.version,
  ]));
}

function showBusiest(page, tools, by) {
  const one = { users: "user", directories: "directory" }[by];
  const rows = table(`Busiest ${by}`, [one === "user" ? "User" : "Directory", "#Operations", "#Throughput", "#Latency"],
    "No activity in the last few seconds.");
  page.append(rows.box, element("p", { className: "quiet" }, "Estimated from samples taken in the last few seconds."));
  tools.follow("activity", { by: one }, (data) => rows.show(data, (row) => row.subject, (row) => [row.owner ?? row.subject, ...busy(row)]));
}

function showLocks(page, tools) {
  const locks = table("Locked files", ["File", "Cluster", "Mount", "#Process", "Lock", "Bytes", "State"], "No file is locked.");
  page.append(locks.box);
  tools.follow("mounts", {}, ({ mounts, locks: held }) => {
    const names = new Map(mounts.map((mount) => [mount.session, `${mount.host}:${mount.mount_point}`]));
    locks.show(held, (lock) => Object.values(lock).join(" "), (lock) => [
      `inode ${lock.inode}`,
      lock.cluster,
      names.get(lock.session) ?? `session ${lock.session}`,
      String(lock.process),
      lock.exclusive ? "exclusive" : "shared",
      lock.last_byte === undefined ? (lock.first_byte === 0 ? "all" : `from ${lock.first_byte}`) : `${lock.first_byte} to ${lock.last_byte}`,
      coloured(lock.waiting ? "warning" : "", lock.waiting ? "waiting" : "held"),
    ]);
  });
}

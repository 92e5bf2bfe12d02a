// The storage nodes of each cluster with their load, how many copies its chunks have, and what can be done with a node.

import { copyMatrix } from "./copies.js";
import { action, bar, bytes, coloured, duration, element, list, once, table } from "./elements.js";
import { order } from "./server.js";

export const title = "Clusters and nodes";

/** To guess how long a drain takes. */
const RATE_SECONDS = 60;

export function open(page, tools) {
  const clusters = element("div");
  const drains = new Map();
  const matrix = element("div");
  const showMatrix = copyMatrix(matrix);
  page.append(element("h2", {}, "Chunks by replica count"), matrix, clusters);
  tools.follow("nodes", {}, (system) => {
    showMatrix(system.clusters);
    list(clusters, system.clusters, (cluster) => cluster.id, (cluster) => createCluster(cluster, tools), (section, cluster) =>
      section.show(system.nodes.filter((node) => node.cluster === cluster.name).sort(byHost), drains, cluster.classes));
  });
}

const compare = (one, other) => one.localeCompare(other, undefined, { numeric: true });
const byHost = (one, other) => compare(one.host, other.host) || compare(one.name, other.name);

function createCluster({ name }, tools) {
  const nodes = table(`Nodes of cluster ${name}`,
    ["Node", "State", "Host", "Role", "CPU", "Disk utilization", "Disk space", "Class", "Actions"], "This cluster has no nodes.");
  const space = element("p", {});
  const section = element("section", {}, element("h2", {}, `Cluster ${name}`), space, nodes.box);
  section.show = (members, drains, classes) => {
    space.hidden = classes.length < 2;
    space.textContent = classes.map((part) => `${part.disk_class}: ${bytes(part.free_bytes)} free of ${bytes(part.total_bytes)}`).join("; ");
    nodes.show(members, (node) => node.id, (node) => [
      once(() => element("a", { href: `#node/${node.cluster}/${node.name}` }, node.name)),
      showState(node, drains),
      node.zone ? `${node.host} (${node.zone})` : node.host,
      node.role,
      bar(`CPU usage of ${node.name}`, node.cpu),
      bar(`Disk utilization of ${node.name}`, node.disk_busy),
      bar(`Used space of ${node.name}`, node.stored_bytes / Math.max(1, node.stored_bytes + node.free_bytes),
        { text: `${bytes(node.stored_bytes)} of ${bytes(node.stored_bytes + node.free_bytes)}`, fills: true }),
      node.metadata_only ? `${node.disk_class} (metadata)` : node.disk_class,
      (cell) => {
        once(() => createActions(node, tools))(cell);
        showActions(cell, node);
      },
    ]);
  };
  return section;
}

/** The state of a node with a `fault`, which its cluster only sees as unreachable. */
export function showFailedDisk(node) {
  return coloured("error", node.draining || node.state === "DEAD" ? `${node.state} (disk failed)` : "disk failed");
}

/** Nodes report every second: two that are missing are shown before the cluster minds. */
function showState(node, drains) {
  if (node.fault) {
    return showFailedDisk(node);
  }
  if (node.state === "healthy" && node.silent_seconds >= 2) {
    return coloured("warning", `not responding for ${node.silent_seconds} s`);
  }
  const type = node.state === "healthy" ? "good" : node.state.toLowerCase().startsWith("dead") ? "error" : "warning";
  return coloured(type, node.state + timeLeft(node, drains));
}

function timeLeft(node, drains) {
  if (!node.draining || node.stored_bytes === 0) {
    drains.delete(node.id);
    return "";
  }
  const now = Date.now() / 1000;
  const seen = (drains.get(node.id) ?? []).filter(({ at }) => at > now - RATE_SECONDS);
  drains.set(node.id, [...seen, { at: now, left: node.stored_bytes }]);
  const done = seen.length ? seen[0].left - node.stored_bytes : 0;
  return done > 0 ? `, about ${duration((node.stored_bytes / done) * (now - seen[0].at))} to go` : "";
}

function createActions({ cluster, name }, tools) {
  const run = (verb, values) => tools.act(order("nodes", verb, { cluster, node: name, ...values }));
  const asked = (text, question, answer, verb) => action(text, `${text} ${name}`, async () => {
    if (await tools.ask(question, answer)) {
      run(verb);
    }
  });
  return [
    asked("Drain", `Move all chunks of ${name} to other nodes? The node stays in the cluster, empty, until you undo the drain.`, "Drain", "drain"),
    action("Undo drain", `Undo drain of ${name}`, () => run("undrain")),
    action("Maintenance", `Maintenance ${name}`, async () => {
      const length = await tools.ask(`Put ${name} into maintenance for how long? While it is down, its chunks have one replica fewer.`, "Start maintenance", { text: "1h" });
      if (length) {
        run("maintenance", { duration: length });
      }
    }),
    action("End maintenance", `End maintenance of ${name}`, () => run("maintenance", { minutes: 0 })),
    asked("Remove", `Permanently remove ${name} from cluster ${cluster}? The node must be drained or dead.`, "Remove", "remove"),
  ];
}

function showActions(cell, node) {
  const [drain, undrain, maintain, end, remove] = cell.children;
  show(drain, undrain, node.draining);
  show(maintain, end, node.maintenance_seconds > 0);
  remove.hidden = !node.draining && !node.state.toLowerCase().startsWith("dead");
}

/** Shows one of two buttons, and gives it the focus if the other one had it. */
function show(first, second, isSecond) {
  const [shown, other] = isSecond ? [second, first] : [first, second];
  const focused = document.activeElement === other;
  shown.hidden = false;
  other.hidden = true;
  if (focused) {
    shown.focus();
  }
}

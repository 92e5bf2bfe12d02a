// One storage node: its state, its charts and its events.

import { showNodeActivity } from "./activity.js";
import { coloured, element, setText, table } from "./elements.js";
import { showEvents } from "./events.js";
import { showFailedDisk } from "./nodes.js";

export const title = "Node";

/** The argument is CLUSTER/NODE. */
export function open(page, tools, argument) {
  const [cluster, name = ""] = argument.split("/");
  const facts = table("Node", ["Cluster", "State", "Role", "Host", "Address"], `Cluster ${cluster} has no node named ${name}.`);
  setText(page.querySelector("h1"), `Node ${name}`);
  page.append(facts.box);
  showNodeActivity(page, tools, cluster, name);
  page.append(
    element("p", { className: "quiet" }, "Operations and throughput count the chunk transfers over the network, including replication. Free space is that of the whole disk."),
    element("h2", {}, "Events"));
  showEvents(page, tools, (event) => event.subject === `node ${name}`);
  tools.follow("nodes", {}, ({ nodes }) => facts.show(nodes.filter((node) => node.cluster === cluster && node.name === name), (node) => node.id, (node) => [
    node.cluster,
    node.fault ? showFailedDisk(node) : coloured(node.state === "healthy" ? "good" : "warning", node.state),
    node.role,
    node.zone ? `${node.host} (${node.zone})` : node.host,
    node.address,
  ]));
}

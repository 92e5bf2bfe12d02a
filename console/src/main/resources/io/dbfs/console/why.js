// Where the copies of a file are: a picture of its chunks on the hosts.

import { bytes, element, number, setText } from "./elements.js";
import { read } from "./server.js";

const STATES = {
  copy: { text: "●", name: "replica", className: "good" },
  missing: { text: "✕", name: "replica on a dead node", className: "error" },
  damaged: { text: "!", name: "damaged replica, being replaced", className: "warning" },
};

/** An element that fills itself. */
export function showCopies(path) {
  const verdict = element("p", {}, "Querying the nodes…");
  const box = element("section", { className: "why" }, element("h3", {}, "Replicas"), verdict);
  read("why", { path }).then((report) => {
    setText(verdict, `${report.verdict[0].toUpperCase()}${report.verdict.slice(1)}.`);
    box.append(picture(report));
  }, (refusal) => setText(verdict, refusal.message));
  return box;
}

/** A row for all chunks with copies on the same nodes, a column for each node. */
function picture(report) {
  const nodes = Object.keys(report.nodes).sort((one, other) => report.nodes[one].localeCompare(report.nodes[other]));
  const heads = nodes.map((node) => {
    const host = report.nodes[node];
    const zone = report.zones[host];
    return element("th", { scope: "col" }, element("div", {}, node), element("small", {}, host + (zone ? `, ${zone}` : "")));
  });
  const rows = report.groups.map((group) => element("tr", {},
    element("th", { scope: "row" }, `${number(group.chunks)} ${group.chunks === 1 ? "chunk" : "chunks"}, ${bytes(group.bytes)}`
      + (group.shards ? `, as ${group.shards.shape} shards` : "")),
    ...nodes.map((node) => cell(group, node))));
  if (report.inline_bytes > 0) {
    rows.push(element("tr", {}, element("th", { scope: "row" }, `inline data, ${bytes(report.inline_bytes)}`),
      element("td", { colSpan: nodes.length }, `stored in the metadata on ${report.voters.length} nodes`)));
  }
  return element("div", { className: "scroll" }, element("table", { ariaLabel: "Replicas by node" },
    element("thead", {}, element("tr", {}, element("td"), ...heads)), element("tbody", {}, ...rows)));
}

function cell(group, node) {
  const state = group.nodes.includes(node) ? STATES.copy
    : group.missing.includes(node) ? STATES.missing
      : group.damaged.includes(node) ? STATES.damaged : null;
  const since = group.verified[node];
  const name = state?.name.replace("replica", group.shards ? "shard" : "replica");
  return state === null ? element("td")
    : element("td", { className: state.className, title: name + (since ? `, verified since ${since}` : ""), ariaLabel: name }, state.text);
}

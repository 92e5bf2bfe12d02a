// The matrix of chunks: a row for each cluster with the copies that it wants, a column for each number of present copies.

import { bytes, coloured, number, table } from "./elements.js";

/** Returns a function that shows clusters in the parent. */
export function copyMatrix(parent) {
  let matrix;
  let columns = 0;
  const encoded = table("Erasure-coded chunks",
    ["Cluster", "Shape", "#Chunks", "#Data", "#On disk", "#Disk failures survived", "#Host failures survived"], "");
  return (clusters) => {
    const present = [...Array(Math.max(0, ...clusters.map((cluster) => cluster.replicas)) + 1).keys()];
    if (present.length !== columns) {
      columns = present.length;
      matrix = table("Chunks by target and current replica count",
        ["Cluster", "#Target replicas", ...present.map((copies) => `#${copies} present`), "#On too few hosts"], "No clusters yet.");
      parent.replaceChildren(matrix.box);
    }
    matrix.show(clusters, (cluster) => cluster.id, (cluster) => [
      cluster.name, String(cluster.replicas), ...present.map((copies) => cell(cluster, copies)), counted("warning", cluster.chunks_misplaced),
    ]);
    const groups = clusters.flatMap((cluster) => cluster.encoded.map((group) => ({ ...group, cluster: cluster.name })));
    encoded.show(groups, (group) => [group.cluster, group.shape, group.tolerated_disks, group.tolerated_hosts].join(), (group) => [
      group.cluster, group.shape, number(group.chunks), bytes(group.bytes), bytes(group.stored_bytes),
      survived(group.tolerated_disks), survived(group.tolerated_hosts),
    ]);
    if (groups.length === 0) {
      encoded.box.remove();
    } else if (!encoded.box.isConnected) {
      parent.append(encoded.box);
    }
  };
}

const survived = (count) => count < 0 ? coloured("error", "too few shards") : coloured(count > 0 ? "good" : "warning", String(count));

const counted = (type, count, prefix = "") => coloured(count > 0 ? type : "quiet", prefix + number(count));

function cell(cluster, copies) {
  if (cluster.chunks === null || copies > cluster.replicas) {
    return "";
  }
  if (copies === 0) {
    return counted("error", cluster.chunks_lost);
  }
  if (copies === cluster.replicas) {
    return counted("good", cluster.chunks - cluster.chunks_below_copies);
  }
  // Without the histogram, only the sum of these columns is known.
  return cluster.chunks_by_copies
    ? counted("warning", cluster.chunks_by_copies[copies])
    : counted("warning", cluster.chunks_below_copies - cluster.chunks_lost, "up to ");
}

// Is something wrong, what to do, how busy the system is, and how much space is left.

import { showActivity } from "./activity.js";
import { action, bar, bytes, coloured, duration, element, list, number, setText, table, time } from "./elements.js";
import { order } from "./server.js";
import { summary } from "./snapshots.js";

export const title = "Overview";

export function open(page, tools) {
  const verdict = element("p", { className: "verdict" });
  const findings = element("ul", { className: "findings" });
  const clusters = table("Clusters", ["Cluster", "Usage", "#Used", "#Free", "#Files", "#Under-replicated", "#Lost"], "No clusters yet.");
  const servers = table("Supernode processes", ["Supernode", "Role", "State", "Version"]);
  const backups = table("Content backups", ["Target", "Repository", "Last good backup", "State"],
    "File contents have no backup. Set one up with: dbfs backup target add");
  backups.box.classList.add("backups");
  const space = element("p", { className: "space" });
  const snapshots = element("a", { href: "#snapshots" });
  page.append(verdict, findings);
  showActivity(page, tools);
  page.append(element("h2", {}, "Capacity"), space, element("p", {}, snapshots), clusters.box, element("h2", {}, "Supernode"), servers.box);
  page.append(element("h2", {}, "Content backups"), backups.box);

  const mute = async (finding) => {
    const question = `Mute ${finding.code} on ${finding.subject} for how long? This applies to all users.`;
    const period = await tools.ask(question, "Mute", { text: "1d" });
    if (period) {
      tools.act(order("status", "mute", { code: finding.code, subject: finding.subject, duration: period }));
    }
  };

  tools.follow("status", {}, (status) => {
    const wrong = status.findings.filter((finding) => finding.muted_until === null);
    const hidden = status.findings.length - wrong.length;
    const worst = wrong.some((finding) => finding.severity === "error") ? "error" : wrong.length > 0 ? "warning" : "good";
    setText(verdict, (wrong.length === 0 ? "No problems found." : wrong.length === 1 ? "1 problem needs attention." : `${wrong.length} problems need attention.`)
      + (hidden > 0 ? ` ${hidden} muted.` : ""));
    verdict.className = `verdict ${worst}`;
    list(findings, wrong, (finding) => `${finding.code} ${finding.subject}`, (finding) => createFinding(finding, mute), showFinding);
    setText(space, `${bytes(status.free_bytes)} free of ${bytes(status.total_bytes)} for files, after replication.`);
    snapshots.parentNode.hidden = !status.snapshots;
    setText(snapshots, status.snapshots ? summary(status.snapshots.count, status.snapshots.held) : "");
    clusters.show(status.clusters, (cluster) => cluster.id, clusterCells);
    backups.show(status.content_backups ?? [], (target) => target.name, backupCells);
    servers.show(status.supernodes, (server) => server.address, (server) => [
      server.address,
      server.leads ? "leader" : "follower",
      coloured(server.health === "healthy" ? "good" : "error", server.health),
      server.version,
    ]);
  });
}

function createFinding(finding, mute) {
  return element("li", {},
    element("div", {}, element("code"), element("strong"), element("span"), element("p", { className: "quiet" })),
    action("Mute", `Mute ${finding.code}`, () => mute(finding)));
}

function showFinding(item, finding) {
  const [code, subject, detail, remedy] = item.firstChild.children;
  item.className = finding.severity;
  setText(subject, finding.subject);
  setText(detail, ` ${finding.detail}, since ${time(finding.since)}`);
  setText(remedy, finding.remedy);
  setText(code, finding.code);
}

function backupCells(target) {
  const state = target.running_on ? `running on ${target.running_on}` : target.failure ? `failed ${target.failure}` : "idle";
  return [
    target.name,
    target.repository,
    target.last_success ? `${duration(target.last_success.age_seconds)} ago` : coloured("warning", "none"),
    coloured(target.failure ? "warning" : "", state),
  ];
}

function clusterCells(cluster) {
  const used = cluster.total_bytes === null ? null : cluster.total_bytes - cluster.free_bytes;
  const share = used === null ? null : used / Math.max(1, cluster.total_bytes);
  return [
    cluster.name,
    bar(`Used space of cluster ${cluster.name}`, share, { fills: true }),
    bytes(used),
    bytes(cluster.free_bytes),
    number(cluster.files),
    coloured(cluster.chunks_below_copies > 0 ? "warning" : "", number(cluster.chunks_below_copies)),
    coloured(cluster.chunks_lost > 0 ? "error" : "", number(cluster.chunks_lost)),
  ];
}

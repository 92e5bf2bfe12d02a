// The charts of the whole system and of one node, and the capacity trend.

import { showCharts } from "./charts.js";
import { bytes, duration, element, latency, number, percent, setText } from "./elements.js";

/** The columns of a row of /api/history. */
const COLUMN = { operations: 1, latency: 3, read: 4, written: 5, used: 6, free: 7, cpu: 8, disk: 9 };
const DAY = 86400;
/** A shorter history says little about growth. */
const TREND_SECONDS_MIN = 3600;
const TREND_SECONDS_MAX = 7 * DAY;

const OPERATIONS = { name: "Operations", unit: (value) => `${number(value)}/s`, lines: [{ column: COLUMN.operations }] };
const LATENCY = { name: "Latency", unit: latency, lines: [{ column: COLUMN.latency }] };
const THROUGHPUT = {
  name: "Throughput",
  unit: (value) => `${bytes(value)}/s`,
  binary: true,
  lines: [{ name: "Read", column: COLUMN.read }, { name: "Written", column: COLUMN.written }],
};
const space = (name) => ({ name, unit: bytes, binary: true, lines: [{ name: "Used", column: COLUMN.used }, { name: "Free", column: COLUMN.free }] });
const share = (name, column) => ({ name, unit: percent, lines: [{ column }] });

/** Adds the charts of all mounts together, and of the space for files. */
export function showActivity(page, tools) {
  const note = element("p", { className: "quiet" });
  showCharts(page, tools, {
    charts: [OPERATIONS, LATENCY, THROUGHPUT, space("Capacity")],
    steps: { recent: 5, day: 60, month: 3600 },
    changed: (rows) => setText(note, trend(rows)),
  });
  page.append(note);
}

/** Adds the charts of one node. */
export function showNodeActivity(page, tools, cluster, node) {
  showCharts(page, tools, {
    charts: [OPERATIONS, LATENCY, THROUGHPUT, space("Disk space"), share("CPU", COLUMN.cpu), share("Disk utilization", COLUMN.disk)],
    steps: { recent: 5, day: 300 },
    query: { cluster, node },
  });
}

/** Describes the growth of the used space during the last week, or as much of it as is known. */
export function trend({ recent, day, month }) {
  const now = recent.at(-1);
  const first = now && (month.length > 24 ? month : day).find(([begin]) => begin >= now[0] - TREND_SECONDS_MAX);
  if (!first || now[0] - first[0] < TREND_SECONDS_MIN) {
    return "The capacity trend appears after an hour of history.";
  }
  const seconds = now[0] - first[0];
  const rate = (now[COLUMN.used] - first[COLUMN.used]) / seconds;
  return rate > 0
    ? `Used space grew by ${bytes(rate * DAY)} per day in the last ${duration(seconds)}. At this rate, it is full in ${duration(now[COLUMN.free] / rate)}.`
    : `Used space has not grown in the last ${duration(seconds)}.`;
}

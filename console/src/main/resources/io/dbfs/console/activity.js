// What all mounts do together: figures of now, and charts of the last minutes or the last day.

import { bytes, element, latency, number, setText } from "./elements.js";
import { read } from "./server.js";
import UPlot from "./uplot.js";

const REFRESH_SECONDS = 5;
const HEIGHT = 120;
const SERIES = [
  { name: "Operations", unit: (value) => `${number(value)}/s` },
  { name: "Throughput", unit: (value) => `${bytes(value)}/s`, ticks: { incrs: [...Array(50).keys()].map((power) => 2 ** power) } },
  { name: "Latency", unit: latency },
];
const SPANS = { recent: { text: "10 minutes", seconds: 600, step: 5 }, day: { text: "24 hours", seconds: 86400, step: 60 } };

const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

const clock = (second) => new Date(second * 1000).toLocaleTimeString(undefined, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });

/** Options of a chart; the same key joins the cursors of all three. */
function options({ name, unit, ticks }, width, span) {
  const axis = { stroke: colour("--quiet"), grid: { stroke: colour("--line"), width: 1 }, ticks: { show: false }, font: "11px system-ui" };
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    cursor: { sync: { key: "activity" }, points: { size: 6 } },
    scales: { x: { range: (_, min, max) => [max - span().seconds, max] }, y: { range: (_, min, max) => [0, Math.max(max * 1.1, 1)] } },
    axes: [
      { ...axis, grid: { show: false }, size: 26, space: 70, values: (_, splits) => splits.map(clock) },
      { ...axis, ...ticks, size: 70, values: (_, splits) => splits.map((split) => (split === 0 ? "0" : unit(split))) },
    ],
    series: [{}, { label: name, stroke: colour("--accent"), fill: colour("--shade"), width: 1.5, points: { show: false } }],
  };
}

/** Periods without a report are gaps, not a straight line. */
function columns(rows, { seconds, step }) {
  const times = [];
  const values = [[], [], []];
  const newest = rows.length ? rows[rows.length - 1][0] : 0;
  rows.filter(([begin]) => begin > newest - seconds).forEach(([begin, ...row]) => {
    if (times.length && begin - times[times.length - 1] > 3 * step) {
      times.push(begin - step);
      values.forEach((column) => column.push(null));
    }
    times.push(begin);
    values.forEach((column, index) => column.push(row[index]));
  });
  return values.map((column) => [times, column]);
}

/** Adds the figures and charts to a page. */
export function showActivity(page, tools) {
  const rows = { recent: [], day: [] };
  let span = "recent";
  const parts = SERIES.map(({ name, unit }) => {
    const figure = element("strong", {}, "…");
    const chart = element("div", { className: "chart" });
    const box = element("figure", { ariaLabel: name }, element("figcaption", {}, element("span", {}, name), figure), chart);
    return { unit, figure, chart, box };
  });
  const choice = element("div", { className: "choice", role: "group", ariaLabel: "Time" });
  page.append(element("div", { className: "headed" }, element("h2", {}, "Activity"), choice),
    element("div", { className: "charts" }, ...parts.map((part) => part.box)));

  function draw() {
    columns(rows[span], SPANS[span]).forEach((data, index) => {
      const part = parts[index];
      if (part.plot) {
        part.plot.setData(data);
      } else if (part.chart.clientWidth) {
        part.plot = new UPlot(options(SERIES[index], part.chart.clientWidth, () => SPANS[span]), data, part.chart);
      }
    });
  }

  function choose(name) {
    span = name;
    [...choice.children].forEach((child) => child.setAttribute("aria-pressed", child.dataset.span === name));
    draw();
  }
  Object.entries(SPANS).forEach(([name, { text }]) => {
    const option = element("button", { type: "button", onclick: () => choose(name) }, text);
    option.dataset.span = name;
    choice.append(option);
  });
  choose(span);

  const resized = new ResizeObserver(() => parts.forEach(({ plot, chart }) => plot?.setSize({ width: chart.clientWidth, height: HEIGHT })));
  resized.observe(parts[0].chart);
  tools.atEnd(() => {
    resized.disconnect();
    parts.forEach(({ plot }) => plot?.destroy());
  });

  /** Only what is new is asked for. */
  tools.every(REFRESH_SECONDS, async () => {
    const after = rows.recent.length ? rows.recent[rows.recent.length - 1][0] : 0;
    let news;
    try {
      news = await read("history", { after });
    } catch {
      // The page's own stream says what is wrong.
      return;
    }
    for (const name of Object.keys(SPANS)) {
      const last = rows[name].length ? rows[name][rows[name].length - 1][0] : 0;
      rows[name] = [...rows[name], ...news[name].filter(([begin]) => begin > last)].slice(-SPANS[name].seconds / SPANS[name].step);
    }
    const now = rows.recent[rows.recent.length - 1] ?? [0, 0, 0, 0];
    parts.forEach(({ figure, unit }, index) => setText(figure, unit(now[index + 1])));
    draw();
  });
}

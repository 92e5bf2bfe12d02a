// Charts of the history of the system or of one node, with a choice of the time span.

import { element, setText } from "./elements.js";
import { read } from "./server.js";
import UPlot from "./uplot.js";

const REFRESH_SECONDS = 5;
const HEIGHT = 120;
const DAY = 86400;
const SPANS = { recent: { text: "10 minutes", seconds: 600 }, day: { text: "24 hours", seconds: DAY }, month: { text: "30 days", seconds: 30 * DAY } };
const POWERS_OF_TWO = Array.from({ length: 60 }, (_, power) => 2 ** power);

const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

const timeRange = (end, seconds) => [end - seconds, end];

function tick(second, span) {
  const date = new Date(second * 1000);
  return span > DAY
    ? date.toLocaleDateString(undefined, { month: "short", day: "numeric" })
    : date.toLocaleTimeString(undefined, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
}

/** Returns the options of a chart. The shared key joins the cursors of all charts. */
function options({ unit, binary, lines }, width, span) {
  const axis = { stroke: colour("--quiet"), grid: { stroke: colour("--line"), width: 1 }, ticks: { show: false }, font: "11px system-ui" };
  const labels = (_, splits) => splits.map((split) => (split === 0 ? "0" : unit(split)));
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    cursor: { sync: { key: "history" }, points: { size: 6 } },
    scales: { x: { range: (plot) => timeRange(plot.data[0].at(-1) ?? Date.now() / 1000, span()) }, y: { range: (_, min, max) => [0, Math.max(max * 1.1, 1)] } },
    axes: [
      { ...axis, grid: { show: false }, size: 26, space: 70, values: (_, splits) => splits.map((split) => tick(split, span())) },
      { ...axis, ...(binary ? { incrs: POWERS_OF_TWO } : {}), size: 70, values: labels },
    ],
    series: [{}, ...lines.map((line, index) => ({
      label: line.name,
      stroke: colour(index === 0 ? "--accent" : "--second"),
      fill: index === 0 ? colour("--shade") : undefined,
      width: 1.5,
      points: { show: false },
    }))],
  };
}

/** Returns the columns of a chart. Periods without a report are gaps, not straight lines. */
function columns(rows, lines, step) {
  const all = rows.flatMap((row, index) => (index > 0 && row[0] - rows[index - 1][0] > 3 * step ? [[row[0] - step], row] : [row]));
  return [all.map(([begin]) => begin), ...lines.map(({ column }) => all.map((row) => row[column] ?? null))];
}

function createPart(chart) {
  const figures = chart.lines.map(() => element("strong", {}, "…"));
  const keys = chart.lines.map(({ name }, index) => element("span", {}, ...(name ? [element("span", { className: `key key${index}` }, `${name} `)] : []), figures[index]));
  const area = element("div", { className: "chart" });
  const box = element("figure", { ariaLabel: chart.name }, element("figcaption", {}, element("span", {}, chart.name), ...keys), area);
  return { chart, figures, area, box };
}

/**
 * Adds charts to a page. Each chart has a name, a unit, and one or two lines, each of which names a column of the history. The steps
 * are the seconds per row of each span on offer. changed(rows) is called with the rows of all spans after each refresh.
 */
export function showCharts(page, tools, { charts, steps, query = {}, changed = () => {} }) {
  const rows = Object.fromEntries(Object.keys(steps).map((name) => [name, []]));
  const parts = charts.map(createPart);
  const choice = element("div", { className: "choice", role: "group", ariaLabel: "Time" });
  let span = "recent";
  page.append(element("div", { className: "headed" }, element("h2", {}, "History"), choice),
    element("div", { className: "charts" }, ...parts.map((part) => part.box)));

  function draw() {
    for (const part of parts) {
      // The latest short period stands in for the long one that is not complete yet.
      const shown = span === "recent" ? rows.recent : [...rows[span], ...rows.recent.slice(-1)];
      const data = columns(shown, part.chart.lines, steps[span]);
      if (part.plot) {
        part.plot.setData(data);
      } else if (part.area.clientWidth) {
        part.plot = new UPlot(options(part.chart, part.area.clientWidth, () => SPANS[span].seconds), data, part.area);
      }
    }
  }

  function choose(name) {
    span = name;
    [...choice.children].forEach((child) => child.setAttribute("aria-pressed", child.dataset.span === name));
    draw();
  }

  for (const name of Object.keys(steps)) {
    const option = element("button", { type: "button", onclick: () => choose(name) }, SPANS[name].text);
    option.dataset.span = name;
    choice.append(option);
  }
  choose(span);

  const resized = new ResizeObserver(() => parts.forEach(({ plot, area }) => plot?.setSize({ width: area.clientWidth, height: HEIGHT })));
  resized.observe(parts[0].area);
  tools.atEnd(() => {
    resized.disconnect();
    parts.forEach(({ plot }) => plot?.destroy());
  });

  tools.every(REFRESH_SECONDS, async () => {
    let news;
    try {
      news = await read("history", { ...query, after: known(rows, steps) });
    } catch {
      // The page's own stream reports the problem.
      return;
    }
    for (const [name, step] of Object.entries(steps)) {
      const last = rows[name].at(-1)?.[0] ?? 0;
      rows[name] = [...rows[name], ...news[name].filter(([begin]) => begin > last)].slice(-SPANS[name].seconds / step);
    }
    const now = rows.recent.at(-1);
    if (now) {
      parts.forEach(({ chart, figures }) => figures.forEach((figure, index) => setText(figure, chart.unit(now[chart.lines[index].column]))));
    }
    changed(rows);
    draw();
  });
}

/** Returns the time up to which all rows are known. It is earlier when a long period has ended and its row is still missing. */
function known(rows, steps) {
  const newest = rows.recent.at(-1)?.[0] ?? 0;
  const times = Object.entries(steps).map(([name, step]) => {
    const ended = newest - (newest % step) - step;
    const isMissing = (rows[name].at(-1)?.[0] ?? 0) < ended && rows.recent[0]?.[0] < ended + step;
    return isMissing ? ended - 1 : newest;
  });
  return Math.max(0, Math.min(newest, ...times));
}

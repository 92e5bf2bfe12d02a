// The changes of the system's state: findings, leaders, nodes and mounts.

import { coloured, element, table } from "./elements.js";

export const title = "Events";

const exactTime = (text) => new Date(text).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "medium" });

export function open(page, tools) {
  page.append(element("p", { className: "quiet" }, "The latest changes that the current supernode leader has seen."));
  showEvents(page, tools, () => true);
}

/** Adds a table of the events that a function selects. */
export function showEvents(page, tools, isSelected) {
  const rows = table("Events", ["Time", "Subject", "Finding", "Event"], "No events.");
  rows.box.className = "events";
  page.append(rows.box);
  tools.follow("events", {}, (events) => {
    const numbered = events.filter(isSelected).map((event, index, all) => ({ ...event, key: all.length - index }));
    rows.show(numbered, (event) => event.key, (event) => [
      exactTime(event.time),
      event.subject,
      coloured(event.severity === "info" ? "good" : event.severity, event.code ?? ""),
      event.text,
    ]);
  });
}

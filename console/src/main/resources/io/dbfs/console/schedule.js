// The snapshot schedule and its editor.

import { action, button, element, setText } from "./elements.js";
import { order } from "./server.js";

const UNITS = [[86400, "d"], [3600, "h"], [60, "m"], [1, "s"]];

/** Returns an exact interval in the syntax that the server reads. */
function interval(seconds) {
  const [length, unit] = UNITS.find(([size]) => seconds % size === 0);
  return `${seconds / length}${unit}`;
}

/** Returns the section as box, and show(rules), which updates it. An open editor is not updated. */
export function showSchedule(tools) {
  let rules = [];
  const text = element("p");
  const edit = action("Edit schedule", "Edit schedule", () => openEditor(rules, tools));
  edit.disabled = true;
  return {
    box: element("section", {}, element("h2", {}, "Schedule"), text, edit),
    show(current) {
      rules = current;
      edit.disabled = false;
      setText(text, rules.map((rule) => `Every ${interval(rule.interval_seconds)}, keep ${rule.keep}.`).join(" ") || "No snapshots are scheduled.");
    },
  };
}

function ruleFields(every, keep) {
  const field = (text, properties) => element("label", {}, element("span", {}, text), element("input", { required: true, ...properties }));
  const row = element("div", { className: "fields", role: "group", ariaLabel: "Rule" },
    field("Interval, such as 1h", { name: "interval", value: every, size: 12 }),
    field("Snapshots to keep", { name: "keep", value: keep, type: "number", min: 1, max: 99999 }),
    button("Remove", "Remove rule", () => row.remove()));
  return row;
}

function openEditor(rules, tools) {
  const dialog = element("dialog", { ariaLabel: "Snapshot schedule" });
  const problem = element("p", { className: "error", role: "alert" });
  const rows = element("div", {}, ...rules.map((rule) => ruleFields(interval(rule.interval_seconds), rule.keep)));
  const add = button("Add rule", "Add rule", () => {
    rows.append(ruleFields("", ""));
    rows.lastChild.querySelector("input").focus();
  });
  const editor = element("form", {},
    element("p", {}, "Scheduled snapshots that the new rules do not keep are deleted. Without rules, the existing snapshots are kept."),
    problem, rows, element("p", {}, add),
    element("div", { className: "answers" }, element("button", { className: "main" }, "Save"), button("Cancel", "Cancel", () => dialog.close())));
  editor.addEventListener("submit", async (event) => {
    event.preventDefault();
    const values = new FormData(editor);
    const counts = values.getAll("keep");
    try {
      await order("snapshots", "schedule", { rules: values.getAll("interval").map((every, index) => `${every}:${counts[index]}`).join(",") });
      dialog.close();
    } catch (refusal) {
      setText(problem, refusal.message);
    }
  });
  dialog.append(editor);
  tools.showDialog(dialog);
}

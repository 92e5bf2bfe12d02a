// The frame of all pages: login, navigation, messages.

import * as changes from "./changes.js";
import { element, setText } from "./elements.js";
import * as events from "./events.js";
import * as files from "./files.js";
import * as mounts from "./mounts.js";
import * as node from "./node.js";
import * as nodes from "./nodes.js";
import * as overview from "./overview.js";
import * as security from "./security.js";
import { follow, logIn, logOut, person } from "./server.js";
import * as slow from "./slow.js";
import * as snapshots from "./snapshots.js";
import * as space from "./space.js";
import * as tasks from "./tasks.js";

/**
 * Each module has a title, and open(page, tools, argument), which fills the page. The argument is what follows the page's name in the
 * address. Those for everybody show files.
 */
const PAGES = { overview, nodes, node, mounts, files, space, snapshots, events, tasks, slow, changes, security };
const FOR_EVERYBODY = ["files", "changes"];

const LINK = "#login=";

const at = (id) => document.getElementById(id);
let administers = false;
/** Ends what the open page has begun. */
let endings = [];
/** Why the last action was refused; stays until the next one. */
let refused = "";

function report(text) {
  setText(at("problem-text"), text);
  at("problem").hidden = text === "";
}

/** Asks in a dialog; resolves to what was typed, true if there was nothing to type, and null if the person does not want it. */
function ask(question, answer, { text = null } = {}) {
  const dialog = at("question");
  const input = at("question-input");
  setText(at("question-text"), question);
  setText(at("question-yes"), answer);
  input.hidden = text === null;
  input.required = text !== null;
  input.value = text ?? "";
  dialog.returnValue = "no";
  dialog.showModal();
  input.select();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      resolve(dialog.returnValue !== "yes" ? null : text === null ? true : input.value);
    }, { once: true });
  });
}

/** Shows something that can be copied, once. */
async function reveal(text, secret) {
  await ask(text, "Done", { text: secret });
}

/** Waits for an action, and shows why it was refused. Resolves to its result, or null. */
async function act(action) {
  try {
    const result = await action;
    refused = "";
    report("");
    return result ?? {};
  } catch (refusal) {
    refused = refusal.message;
    report(refused);
    return null;
  }
}

/** What pages use. */
const tools = {
  ask,
  act,
  reveal,
  administers: () => administers,
  /** Shows the data of an address now and whenever it changes, as long as the page is open. */
  follow(page, values, show) {
    endings.push(follow(page, values, {
      show(data) {
        report(refused);
        show(data);
      },
      failed: report,
    }));
  },
  /** Calls a function now and so many seconds after it has ended, as long as the page is open. */
  every(seconds, run) {
    let timer;
    let ended = false;
    const next = async () => {
      await run();
      if (!ended) {
        timer = setTimeout(next, seconds * 1000);
      }
    };
    endings.push(() => {
      ended = true;
      clearTimeout(timer);
    });
    next();
  },
  /** Shows a modal dialog until it is closed or the page is left. */
  showDialog(dialog) {
    dialog.addEventListener("close", () => dialog.remove());
    endings.push(() => dialog.close());
    document.body.append(dialog);
    dialog.showModal();
  },
  atEnd: (ending) => endings.push(ending),
};

function close() {
  endings.forEach((end) => end());
  endings = [];
}

function openPage() {
  close();
  refused = "";
  report("");
  const [wanted, ...rest] = location.hash.slice(1).split("/");
  const known = wanted in PAGES && (administers || FOR_EVERYBODY.includes(wanted));
  const name = known ? wanted : administers ? "overview" : "files";
  const page = PAGES[name];
  document.title = `${page.title} - DBFS`;
  document.querySelectorAll("#pages a").forEach((link) => {
    link.hidden = !administers && !FOR_EVERYBODY.includes(link.hash.slice(1));
    if (link.hash === `#${name === "node" ? "nodes" : name}`) {
      link.setAttribute("aria-current", "page");
    } else {
      link.removeAttribute("aria-current");
    }
  });
  at("page").replaceChildren(element("h1", {}, page.title));
  page.open(at("page"), tools, known ? rest.join("/") : "");
}

/** Shows the pages to somebody who has logged in, and the login to others. */
function enter(session) {
  close();
  at("login").hidden = session.name !== null;
  at("bar").hidden = session.name === null;
  at("page").replaceChildren();
  if (session.name === null) {
    document.title = "DBFS";
    at("token").focus();
  } else {
    administers = session.administers;
    document.body.classList.toggle("read-only", session.read_only);
    setText(at("person"), session.name + (session.read_only ? " (read-only)" : ""));
    openPage();
  }
}

at("login").addEventListener("submit", async (event) => {
  event.preventDefault();
  const token = at("token").value;
  at("token").value = "";
  const session = await act(logIn(token));
  if (session) {
    enter(session);
  }
});

at("logout").addEventListener("click", async () => {
  await act(logOut());
  enter({ name: null });
});

at("problem-close").addEventListener("click", () => {
  refused = "";
  report("");
});

window.addEventListener("logout", () => enter({ name: null }));

/** Logs in with the link in the address, if there is one. After a failure the link stays there, so that a reload tries again. */
async function begin() {
  const session = location.hash.startsWith(LINK) ? await act(logIn(location.hash.slice(LINK.length))) : null;
  if (session) {
    history.replaceState(null, "", "#overview");
    enter(session);
    return;
  }
  const failure = refused;
  enter(await act(person()) ?? { name: null });
  refused ||= failure;
  report(refused);
}

window.addEventListener("hashchange", () => {
  if (location.hash.startsWith(LINK)) {
    begin();
  } else if (at("login").hidden) {
    openPage();
  }
});

await begin();

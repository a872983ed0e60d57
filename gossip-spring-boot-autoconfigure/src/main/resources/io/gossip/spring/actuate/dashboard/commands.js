// The page only reads. For an action it shows the command, for a POSIX shell.

import { isExposed, urlOf } from "./api.js";
import { el } from "./dom.js";
import { note } from "./widgets.js";

/** Nothing between single quotes has a meaning for the shell. */
function quoted(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** JSON in printable ASCII, so that the reader sees each character, and a terminal acts on none. */
function json(body) {
  return JSON.stringify(body).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** One request for each body, in this order. */
export function post(title, endpoint, ...bodies) {
  return command(title, endpoint, bodies.map((body) => `curl -H 'Content-Type: application/json' -d ${quoted(json(body))} ${quoted(urlOf(endpoint))}`).join(" &&\n"));
}

export function remove(title, endpoint, parameters, segment) {
  return command(title, endpoint, `curl -X DELETE ${quoted(urlOf(endpoint, parameters, segment))}`);
}

function command(title, endpoint, text) {
  const exposure = isExposed(endpoint) ? "" : `, and ${endpoint} in management.endpoints.web.exposure.include`;
  return el(
    "details",
    { class: "command", "data-key": title },
    el("summary", {}, title),
    el("div", {}, el("code", {}, text), el("button", { type: "button" }, "Copy")),
    note(`It needs management.endpoint.${endpoint}.access=unrestricted${exposure}. Add your credentials.`),
  );
}

document.addEventListener("click", ({ target }) => {
  if (target.matches(".command button")) {
    getSelection().selectAllChildren(target.previousElementSibling);
    document.execCommand("copy"); // navigator.clipboard does not exist on plain HTTP
  }
});

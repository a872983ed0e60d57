// The parts that several views are made of. A tone is "good", "warn", "bad" or "none".

import { el } from "./dom.js";
import { hrefOf } from "./route.js";
import { figure, moment } from "./words.js";

/** What a tone looks like without colours. */
const MARKS = { good: "●", warn: "▲", bad: "✕", none: "–" };

export function panel(title, ...content) {
  return el("section", { "data-key": title }, el("h2", {}, title), content);
}

export function note(...text) {
  return el("p", { class: "quiet" }, text);
}

export function mark(tone) {
  return el("span", { class: "mark", "aria-hidden": "true" }, MARKS[tone]);
}

export function badge(tone, text) {
  return el("span", { class: "badge", "data-tone": tone }, mark(tone), text);
}

/** A second line in a cell. */
export function aside(...text) {
  return el("span", { class: "aside" }, text);
}

/** A link to the view of a service, a member or a setting. */
export function link(view, name, search = "") {
  return el("a", { href: hrefOf({ view, name, search }) }, name);
}

export function time(instant, format = moment) {
  return instant == null ? null : el("time", {}, format(instant));
}

/** A table of items; a column is a head and a function that gives its cell. On a phone, each row is a card. */
export function table(items, keyOf, columns) {
  const shown = columns.filter(Boolean);
  return items.length > 0 && el(
    "table",
    {},
    el("thead", {}, el("tr", {}, shown.map(([head]) => el("th", { scope: "col" }, head)))),
    el("tbody", {}, items.map((item) => el(
      "tr",
      { "data-key": keyOf(item) },
      shown.map(([head, cellOf]) => {
        const content = el("div", {}, cellOf(item));
        return el("td", { "data-head": head }, content.textContent !== "" && content);
      }),
    ))),
  );
}

/** Pairs of a name and a value. Those without a value are left out. */
export function facts(pairs) {
  return el("dl", {}, pairs
    .filter(([, value]) => value != null && value !== "" && value !== false)
    .map(([name, value]) => el("div", { "data-key": name }, el("dt", {}, name), el("dd", {}, value))));
}

export function omitted(number, what) {
  return number > 0 && note(`${figure(number)} more ${what} are not listed. A search finds them.`);
}

/** Draws the answer of a part, or says why there is none. */
export function whenRead({ value, error }, draw) {
  return value != null ? draw(value) : note(error?.message ?? "Loading…");
}

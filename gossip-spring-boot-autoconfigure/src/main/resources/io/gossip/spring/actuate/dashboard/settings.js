// Settings and flags, and what the members do with each.

import { isExposed, part, read } from "./api.js";
import { post, remove } from "./commands.js";
import { el } from "./dom.js";
import { hrefOf, matches } from "./route.js";
import { aside, badge, facts, link, note, omitted, panel, table, time, whenRead } from "./widgets.js";
import { count, figure } from "./words.js";

const ROWS = 200;
const REFUSALS_IN_A_ROW = 3;

// An outcome is a question to every member. A budget of such questions keeps an open page cheap,
// however many keys and members there are.
const QUESTIONS_AT_ONCE = 1000;
const QUESTIONS_PER_SECOND = 20;
const KEYS_AT_ONCE = 3;
const FRESH_MILLIS = 5000;

const outcomes = new Map();
let budget = QUESTIONS_AT_ONCE;
let budgetAt = performance.now();
let underWay = 0;

/** Asks about those entries whose answer is missing or the oldest, as far as the budget goes. */
function askAbout(entries, cluster, redraw, isOpened = false) {
  const now = performance.now();
  budget = Math.min(QUESTIONS_AT_ONCE, budget + (QUESTIONS_PER_SECOND * (now - budgetAt)) / 1000);
  budgetAt = now;
  const askedAt = (entry) => outcomeOf(entry)?.askedAt ?? -FRESH_MILLIS;
  for (const entry of entries.filter((each) => now - askedAt(each) >= FRESH_MILLIS).sort((a, b) => askedAt(a) - askedAt(b))) {
    if (underWay >= KEYS_AT_ONCE || (budget <= 0 && !(isOpened && outcomeOf(entry) == null))) {
      return;
    }
    budget -= cluster.counts.alive + QUESTIONS_PER_SECOND / 2; // the request itself has a cost, too
    const known = { ...outcomeOf(entry), written: entry.time, askedAt: Infinity };
    outcomes.set(entry.key, known);
    underWay++;
    read("gossipsettings", { key: entry.key }).then((value) => ({ value, error: null }), (error) => ({ value: null, error })).then((answer) => {
      Object.assign(known, answer, { askedAt: performance.now(), at: cluster.time });
      underWay--;
      redraw();
    });
  }
}

function outcomeOf({ key, time: written }) {
  const known = outcomes.get(key);
  return known?.written === written ? known : null;
}

export const settings = {
  query: ({ search }) => ({ search, limit: search ? ROWS : 0 }),
  draw: (cluster, { search }, redraw) => whenSettingsAreRead("Settings and flags", (answer) => {
    const found = new Set(cluster.members.map(({ nodeId }) => nodeId));
    const all = answer.settings
      .filter((each) => matches(search, each.key, each.value, each.writer) || membersOf(each).some((id) => found.has(id)))
      .sort((a, b) => new Date(b.time) - new Date(a.time));
    const shown = all.slice(0, ROWS);
    if (redraw != null) {
      askAbout(shown, cluster, redraw);
    }
    return [
      !answer.fetched && cluster.counts.alive > 1 && note("No other member has sent its settings yet, so some may be missing."),
      (answer.file?.problems ?? []).map((problem) => el("p", {}, badge("bad", "file"), ` ${problem}`)),
      table(shown, ({ key }) => key, [
        ["Key", ({ key }) => link("setting", key)],
        ["Value", ({ value }) => el("code", {}, value)],
        ["Members", summary],
        ["Written", ({ writer, time: at }) => [time(at), aside(`at ${writer}`)]],
      ]) || note(search ? "No setting matches the search." : "Nothing is set."),
      omitted(all.length - shown.length, "settings"),
      answer.conflicts.length > 0 && [el("h3", {}, "Writes that did not know each other"), conflicts(answer.conflicts)],
    ];
  }),
};

export const setting = {
  query: () => ({ limit: 0 }),
  draw: (cluster, { name }, redraw) => whenSettingsAreRead(name, (answer) => {
    const entry = answer.settings.find(({ key }) => key === name);
    if (entry == null) {
      return note("This key is not set.");
    }
    if (redraw != null) {
      askAbout([entry], cluster, redraw, true);
    }
    const outcome = outcomeOf(entry)?.value;
    return [
      facts([
        ["Value", el("code", {}, entry.value)],
        ["Written", [time(entry.time), ` at ${entry.writer}`]],
        ["Members", summary(entry, 0)],
        ...(outcome == null ? [] : [
          ["Refused by", reasons(outcome.refused, ROWS)],
          ["Need a restart", reasons(outcome.needRestart, ROWS)],
          ["Waiting", names(outcome.waiting)],
          ["No answer from", names(outcome.notAnswered)],
          ["Applied by", names(outcome.appliedBy)],
          ["Not used by", names(outcome.notUsing)],
        ]),
      ]),
      answer.whyReadOnly != null ? note(`This member cannot change it: ${answer.whyReadOnly}.`) : [
        post("Set another value", "gossipsettings", { key: name, value: "NEW VALUE" }),
        remove("Remove the setting", "gossipsettings", { key: name }),
      ],
    ];
  }),
};

function whenSettingsAreRead(title, draw) {
  return panel(title, isExposed("gossipsettings")
    ? whenRead(part("gossipsettings"), draw)
    : note("This member shows no settings. It needs gossip.settings.keys, and gossipsettings in management.endpoints.web.exposure.include."));
}

function membersOf(entry) {
  const outcome = outcomeOf(entry)?.value;
  return [entry.writer, ...(outcome?.appliedBy ?? []), ...Object.keys(outcome?.refused ?? {})];
}

function summary(entry, refusals = REFUSALS_IN_A_ROW) {
  const { value: outcome, error, at } = outcomeOf(entry) ?? {};
  if (outcome == null) {
    return note(error?.message ?? el("a", { href: hrefOf({ view: "setting", name: entry.key }) }, "Not asked yet"));
  }
  const some = (tone, words, number) => number > 0 && [badge(tone, `${words} ${count(number, "member")}`), " "];
  return [
    outcome.members > 0 && outcome.notUsing.length === outcome.members && [badge("warn", "no member uses this key"), aside("Check its spelling.")],
    some("bad", "refused by", Object.keys(outcome.refused).length),
    some("good", "applied by", outcome.appliedBy.length),
    some("warn", "waits for a restart of", Object.keys(outcome.needRestart).length),
    some("warn", "waits at", outcome.waiting.length),
    some("warn", "no answer from", outcome.notAnswered.length),
    refusals > 0 && reasons(outcome.refused, refusals),
    aside("Asked ", time(at)),
  ];
}

function reasons(byMember, most) {
  const all = Object.entries(byMember);
  return all.length > 0 && [
    all.slice(0, most).map(([id, why]) => el("div", {}, link("member", id), `: ${why}`)),
    all.length > most && aside(`and ${figure(all.length - most)} more`),
  ];
}

function names(ids) {
  return ids.length > 0 && [
    ids.slice(0, ROWS).map((id, index) => [index > 0 && ", ", link("member", id)]),
    ids.length > ROWS && ` and ${figure(ids.length - ROWS)} more`,
  ];
}

function conflicts(all) {
  const write = ({ value, writer, time: at }) => [value == null ? "a deletion" : el("code", {}, value), aside(`at ${writer}, `, time(at))];
  return table(all, ({ key, lost }) => `${key} ${lost.time}`, [
    ["Key", ({ key }) => link("setting", key)],
    ["Lost", ({ lost }) => write(lost)],
    ["Won", ({ won }) => write(won)],
  ]);
}

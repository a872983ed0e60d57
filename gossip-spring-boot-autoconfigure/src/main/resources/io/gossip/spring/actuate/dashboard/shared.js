// Outside instances, calls, numbers, settings and revocations. Each part is hidden while it is not used.

import { isOpen, Problem, readPart } from "./api.js";
import { byId, el, keyed, setHidden, setText } from "./dom.js";
import { moment, span } from "./words.js";

/** The least time between two readings of a part, and the time after a refusal. */
const PAUSE_MILLIS = 1500;
const REFUSED_MILLIS = 30000;

const FIGURE = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

/** A section with notes and a table. */
class Part {
  constructor(id, title, heads) {
    this.id = id;
    this.notBefore = 0;
    this.summary = el("p", { class: "quiet" });
    this.notes = el("ul");
    this.table = el("table", {}, el("thead", {}, el("tr", {}, ...heads.map((head) => el("th", { scope: "col" }, head)))), el("tbody"));
    this.section = el(
      "section",
      { id, "aria-labelledby": `${id}-title`, hidden: "" },
      el("h2", { id: `${id}-title` }, title),
      this.summary,
      el("div", { class: "scroll", tabindex: "0", role: "group", "aria-labelledby": `${id}-title` }, this.notes, this.table),
    );
    byId("shared").append(this.section);
  }

  /** Notes that are not texts are left out. */
  show({ summary = "", notes = [], rows = [] }) {
    const texts = notes.filter((note) => typeof note === "string");
    setText(this.summary, summary);
    keyed(this.notes, texts, (text) => text, () => el("li", { class: "note" }), setText);
    keyed(
      this.table.lastElementChild,
      [...rows.entries()],
      ([index]) => index,
      ([, cells]) => el("tr", {}, ...cells.map(() => el("td"))),
      (row, [, cells]) => cells.forEach((cell, index) => setText(row.children[index], String(cell ?? "–"))),
    );
    setHidden(this.table, rows.length === 0);
    setHidden(this.table.parentElement, rows.length + texts.length === 0);
    setHidden(this.section, summary === "" && rows.length + texts.length === 0);
  }

  /** Shows the answer of its endpoint. After a failure no data remains: the user may have lost the right to it. */
  async read(describe) {
    if (!isOpen(this.id) || performance.now() < this.notBefore) {
      return;
    }
    const begun = performance.now();
    this.notBefore = Infinity;
    try {
      this.show(describe(await readPart(this.id)));
      this.notBefore = begun + PAUSE_MILLIS;
    } catch (problem) {
      this.show({ notes: [problem instanceof Problem ? problem.message : `The page cannot show the answer: ${problem.message}`] });
      this.notBefore = performance.now() + (problem.wantsLogin || problem.status === 403 ? REFUSED_MILLIS : PAUSE_MILLIS);
    }
  }
}

const outside = new Part("outside", "Registered from outside", ["service", "instance", "address", "status"]);
const calls = new Part("calls", "Calls from this application", ["service", "instance", "calls", "share", "failed", "under way", "answer time", "phi"]);
const numbers = new Part("numbers", "Numbers", ["name", "sum", "average", "min", "max", "highest at", "members", "oldest"]);
const settings = new Part("settings", "Settings and flags", ["key", "value", "used here", "written by", "at"]);
const revocations = new Part("revocations", "Revocations", ["kind", "subject", "until", "applies to"]);

/** Shows the calls and reads the other parts. It does not wait, so a slow endpoint does not delay the members. */
export function showShared(cluster) {
  outside.show(describeOutside(cluster.outside ?? [], cluster.omitted.outside));
  calls.show(describeCalls(cluster.calls ?? [], cluster.omitted.calls));
  numbers.read(describeNumbers);
  settings.read(describeSettings);
  revocations.read(describeRevocations);
}

function describeOutside(instances, omitted) {
  return {
    summary: instances.length === 0 ? "" : "These instances are no members. They have registered with Eureka's protocol.",
    notes: [omitted > 0 && `Further instances, not listed: ${omitted}.`],
    rows: instances.map((each) => [each.service, each.instance, each.uri, each.statusCause == null ? each.status : `${each.status}, ${each.statusCause}`]),
  };
}

function describeCalls(instances, omitted) {
  const totals = new Map();
  instances.forEach((each) => totals.set(each.service, (totals.get(each.service) ?? 0) + each.calls));
  const share = (each) => `${Math.round((100 * each.calls) / Math.max(1, totals.get(each.service)))} %`;
  return {
    summary: instances.length === 0 ? "" : "Phi rises while calls wait longer than is usual for the instance.",
    notes: [omitted > 0 && `Further instances, not listed: ${omitted}.`],
    rows: instances.map((each) => [each.service, each.instance, each.calls, share(each), each.failed, each.underWay, span(each.answerMillis), each.phi?.toFixed(1)]),
  };
}

function describeNumbers(answer) {
  return {
    notes: [
      ...answer.own.map(({ name, problem }) => problem && `${name} has no value here, because ${problem}.`),
      answer.omitted > 0 && `Further numbers, not listed: ${answer.omitted}.`,
    ],
    rows: answer.numbers.map((each) => [
      each.name,
      ...[each.sum, each.average, each.min, each.max].map((value) => (value == null ? null : FIGURE.format(value))),
      each.top[0]?.member,
      `${each.count} of ${each.members}`,
      each.oldestMillis == null ? null : `${(each.oldestMillis / 1000).toFixed(1)} s`,
    ]),
  };
}

function describeSettings(answer) {
  const write = ({ value, writer }) => `${value == null ? "the deletion" : `"${value}"`} by ${writer}`;
  return {
    summary: answer.keys.length === 0 ? "" : `This application accepts ${answer.keys.join(", ")}.${answer.settings.length === 0 ? " Nothing is set." : ""}`,
    notes: [
      ...(answer.file?.problems ?? []),
      ...answer.conflicts.map(({ key, lost, won }) => `${key}: ${write(lost)} lost to ${write(won)} (${moment(won.time)}).`),
    ],
    rows: answer.settings.map((each) => [each.key, each.value, each.inForce ? "yes" : `no: ${each.whyNot}`, each.writer, moment(each.time)]),
  };
}

function describeRevocations(answer) {
  return {
    summary: `The list was ${answer.confirmedAt == null ? "never confirmed" : `confirmed ${moment(answer.confirmedAt)}`}.${answer.revocations.length === 0 ? " It is empty." : ""}`,
    notes: [
      answer.refusing && `This instance refuses traffic: ${answer.refusing}.`,
      answer.stale && `The list is stale, and gossip.revocation.when-stale is ${answer.whenStale}.`,
      answer.revision > 0 && !answer.complete && "This node does not hold exactly the list that the authority has confirmed.",
      ...answer.problems,
    ],
    rows: answer.revocations.map((each) => [each.kind, each.subject, moment(each.until), each.members.join(", ") || "no present member"]),
  };
}

// The answer to "is something wrong?": the problems of the endpoint, and then what else deserves a look.

import { post } from "./commands.js";
import { el } from "./dom.js";
import { hrefOf } from "./route.js";
import { facts, link, mark, note, time } from "./widgets.js";
import { between, count, figure, listed, percent, plain, reasonWords } from "./words.js";

/** Each kind of problem in a few words. # stands for the member or service concerned. */
const HEADLINES = {
  ID_CONFLICT: "Another process has the id of #",
  NO_SOCKETS: "# cannot create sockets",
  NOT_JOINED: "# has not joined the cluster",
  ADDRESS_UNREACHABLE: "Other members cannot reach #",
  ISOLATED: "# hears no other member",
  NETWORK_CUT: "Many members went silent together",
  UDP_BLOCKED: "UDP does not work with #",
  TCP_BLOCKED: "TCP does not reach #",
  LARGE_DATAGRAMS_LOST: "Large datagrams are lost with #",
  SERVICE_MESH: "A service mesh forwards the gossip",
  NODE_FAILED: "An error has stopped the node of #",
  PAUSED: "# was paused",
  DECLARED_DEAD: "# was declared dead",
  KEPT_APART: "# may have met another cluster",
  LISTENER_BLOCKED: "A listener in # does not return",
  NOT_READY: "# does not become ready",
  NO_INSTANCE: "Calls to # find no instance",
  SERVICE_FAILS: "All calls to # fail",
  SHARE_UNMET: "A version of # has a share but no working instance",
  CALLS_FAIL: "Calls to # fail",
  FLAPPING: "# fails again and again",
  MESSAGES_REFUSED: "# has refused to publish messages",
  SETTING_IGNORED: "A setting cannot reach #",
};

const OF_SERVICES = new Set(["NO_INSTANCE", "SERVICE_FAILS", "SHARE_UNMET"]);

/** Further problems are folded, so that the view stays in sight. */
const UNFOLDED = 3;

function headline({ kind, member }) {
  return (HEADLINES[kind] ?? `${plain(kind)}: #`).split("#").join(member);
}

/** Returns the tone, the sentence, and the warnings that are no problem of this node. */
export function judge(cluster) {
  const { problems, self } = cluster;
  const warnings = warningsOf(cluster);
  if (problems.length > 0) {
    const more = problems.length > 1 ? `, and ${self} has ${count(problems.length - 1, "more problem")}` : "";
    return { tone: "bad", brief: headline(problems[0]), sentence: `${headline(problems[0])}${more}.`, warnings };
  }
  if (warnings.length > 0) {
    return { tone: "warn", brief: warnings[0].text, sentence: `${self} reports no problem, but ${warnings[0].text}.`, warnings };
  }
  return { tone: "good", brief: "No problem", sentence: `${self} reports no problem.`, warnings };
}

function warningsOf({ state, problems, troubledServices, omitted, counts, unreachableZones }) {
  const ofServices = troubledServices.filter(({ condition }) => condition !== "FAILING");
  const explained = (reason) => troubledServices.reduce((sum, { notCalled }) => sum + (notCalled[reason] ?? 0), 0);
  const members = (number, search, one, many) => ({ text: `${count(number, "member")} ${number === 1 ? one : many}`, route: { view: "members", search } });
  return [
    problems.length === 0 && !["JOINED", "ALONE"].includes(state) && { text: `its node is ${plain(state)}`, route: { view: "node" } },
    unreachableZones.length > 0 && { text: `${count(unreachableZones.length, "zone")} cannot be reached`, route: { view: "map" } },
    ...ofServices.map((each) => ({ text: trouble(each), since: startOf(each), route: { view: "service", name: each.name } })),
    omitted.troubledServices > 0 && { text: `${count(omitted.troubledServices, "more service")} with faults`, route: { view: "services" } },
    counts.suspect > explained("SUSPECTED") && members(counts.suspect, "suspect", "is suspected", "are suspected"),
    counts.failed > explained("DEPARTED") && members(counts.failed, "dead", "was declared dead", "were declared dead"),
  ].filter(Boolean);
}

function trouble({ name, instances, callable, failing, manyCallsFail, notCalled, lastMinute }) {
  const reasons = listed(Object.entries(notCalled).map(([reason, number]) => `${figure(number)} ${reasonWords(reason)}`));
  if (callable === 0 && (instances > 0 || lastMinute.failures === 0)) {
    return `${name} has no instance that can be called (${reasons || "all have left"})`;
  }
  return listed([
    manyCallsFail && `${percent(lastMinute.failures, lastMinute.calls)} of the calls to ${name} have failed in the last minute`,
    !manyCallsFail && failing > 0 && `calls fail or hang at ${figure(failing)} of ${count(instances, "instance")} of ${name}`,
    callable < instances && `only ${figure(callable)} of ${count(instances, "instance")} of ${name} can be called (${reasons})`,
  ].filter(Boolean));
}

/** Only a departure has a known time, and it is the start only if nothing else is wrong. */
function startOf({ notCalled, callable, lastDeparture, lastDeath }) {
  return Object.keys(notCalled).some((reason) => reason !== "DEPARTED") ? null : callable === 0 ? lastDeparture : lastDeath;
}

export function drawVerdict(cluster, { tone, sentence, warnings }, isOld) {
  const problems = cluster.problems.map((problem) => drawProblem(problem, cluster));
  return el(
    "section",
    { class: "verdict", "data-tone": isOld ? "none" : tone },
    el("h2", {}, mark(isOld ? "none" : tone), isOld ? `The present state is unknown. The last one was: ${sentence}` : sentence),
    problems.slice(0, UNFOLDED),
    problems.length > UNFOLDED && el("details", {}, el("summary", {}, count(problems.length - UNFOLDED, "more problem")), problems.slice(UNFOLDED)),
    warnings.length > 0 && el("ul", {}, warnings.map(({ text, since, route }) => el(
      "li",
      { "data-key": hrefOf(route) },
      el("a", { href: hrefOf(route) }, text),
      since != null && [", since ", time(since)],
    ))),
    note(`This is the view of ${cluster.self}, and the calls are its own. Another member may see more.`),
  );
}

function drawProblem(problem, cluster) {
  const { kind, member, since, description, remedy } = problem;
  const isOfService = OF_SERVICES.has(kind);
  return el(
    "article",
    { "data-key": `${kind} ${member}` },
    cluster.problems.length > 1 && el("h3", {}, headline(problem)),
    facts([
      [isOfService ? "Service" : "Member", [link(isOfService ? "service" : "member", member), " ", el("code", {}, kind)]],
      ["Since", [time(since), ` (${between(since, cluster.time)})`]],
      ["Evidence", `${description}.`],
      ["What to do", `${remedy}.`],
    ]),
    ["CALLS_FAIL", "FLAPPING"].includes(kind) && post(`Take ${member} out of service`, "gossipinstances", { instance: member, status: "OUT_OF_SERVICE" }),
  );
}

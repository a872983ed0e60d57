// All services, and one service with its instances and its last failed calls.

import { part } from "./api.js";
import { post, remove } from "./commands.js";
import { el } from "./dom.js";
import { drawEvents } from "./history.js";
import { MEMBERS, stateOf, toneOfReason } from "./members.js";
import { hrefOf, matches } from "./route.js";
import { aside, badge, link, note, omitted, panel, table, time, whenRead } from "./widgets.js";
import { count, figure, millis, percent, plain, reasonWords } from "./words.js";

const TONES = { FAILING: "bad", UNAVAILABLE: "bad", DEGRADED: "warn", AVAILABLE: "good" };
const VERSIONS_IN_A_ROW = 4;
const EVENTS = 10;

export const services = {
  query: ({ search }) => ({ search, limit: 0 }),
  draw: (cluster, { search }) => panel(
    "Services",
    summaries(cluster.serviceSummaries, search) || note(search ? "No service matches the search." : "No member offers a service."),
    omitted(cluster.omitted.serviceSummaries, "services"),
    search && cluster.omitted.members > 0 && el("p", {}, el("a", { href: hrefOf({ view: "members", search }) }, `Show the ${count(cluster.omitted.members, "member")} found`)),
    note(`The calls are those of ${cluster.self} in the last minute. Each attempt counts, and its latency ends with the headers of the answer.`),
  ),
};

export const service = {
  query: ({ name, search }) => ({ service: name, search, order: "trouble", limit: MEMBERS }),
  draw(cluster, { name, search }) {
    const [summary] = cluster.serviceSummaries;
    if (summary == null) {
      return panel(name, note(search ? "No instance matches the search." : `${cluster.self} knows no such service.`));
    }
    return [
      panel(summary.name, summaries([summary], search)),
      panel("Instances", instances(cluster, summary, search) || note("None is known."), omitted(cluster.omitted.members + cluster.omitted.outside, "instances")),
      panel(`Last failed calls of ${cluster.self}`, whenRead(part("gossiptraffic", {}, summary.name), ({ failedCalls }) => failures(failedCalls, cluster, search))),
      versions(summary),
      panel("History", whenRead(part("gossipevents", { service: name, limit: EVENTS }), ({ events }) => drawEvents(events, cluster, search))),
    ];
  },
};

const CALLS = [
  ["Calls", ({ lastMinute: { calls } }) => calls > 0 && `${figure(calls)}/min`],
  ["Failed", ({ lastMinute: { calls, failures } }) => calls > 0 && (failures === 0 ? "0" : el("strong", { "data-tone": "bad" }, `${figure(failures)} (${percent(failures, calls)})`))],
  ["Latency", ({ lastMinute: { meanMillis, maxMillis } }) => meanMillis != null && [millis(meanMillis), aside(`at most ${millis(maxMillis)}`)]],
];

function summaries(all, search) {
  return table(all, ({ name }) => name, [
    ["Service", ({ name }) => link("service", name, search)],
    ["Condition", ({ condition, callable }) => (condition === "AVAILABLE" && callable === 0 ? null : badge(TONES[condition], plain(condition)))],
    ["Can be called", (each) => [
      `${figure(each.callable)} of ${figure(each.instances)}`,
      aside(Object.entries(each.notCalled).map(([reason, number]) => `${figure(number)} ${reasonWords(reason)}`).join(", ")),
    ]],
    ["Versions", (each) => [
      each.versions.filter(({ version }) => version != null || each.versions.length > 1).slice(0, VERSIONS_IN_A_ROW)
        .map((version) => el("div", {}, nameOf(version), el("span", { class: "quiet" }, ` × ${figure(version.instances)}`), shareOf(version, each) && el("strong", {}, ` ${shareOf(version, each)}`))),
      each.versions.length > VERSIONS_IN_A_ROW && aside("and more"),
      restOf(each) > 0 && each.versions.every((version) => version.percent != null) && aside(`No version takes the other ${restOf(each)} %, so these get more.`),
    ]],
    all.some(({ lanes }) => Object.keys(lanes).length > 0) && ["Lanes", ({ lanes }) => Object.keys(lanes).join(", ")],
    ...CALLS,
  ]);
}

function nameOf({ version }) {
  return version ?? "no version";
}

/** What the versions without a share get together; null if the service has no shares. */
function restOf({ versions }) {
  const shares = versions.filter((each) => each.percent != null);
  return shares.length === 0 ? null : shares.reduce((rest, each) => rest - each.percent, 100);
}

function shareOf(version, summary) {
  const rest = restOf(summary);
  return rest == null ? null : version.percent == null ? `the rest, ${rest} %` : `${version.percent} %`;
}

/** Members, outside instances, and what is known of those of other registries, in one shape. */
function instances(cluster, summary, search) {
  const avoided = Object.values(cluster.notCalled).flat();
  const rows = [
    ...cluster.members.map((each) => ({
      ...each.service,
      id: each.nodeId,
      name: [link("member", each.nodeId), each.service.instanceId !== each.nodeId && aside(each.service.instanceId)],
      state: stateOf(each),
      because: each.notCalledBecause,
    })),
    ...cluster.outside.map((each) => {
      const found = avoided.find(({ uri }) => uri === each.uri);
      return {
        id: each.uri?.replace(/.*\/\//, "") ?? each.instance,
        name: [each.instance, aside("registered from outside")],
        uri: each.uri,
        version: each.metadata.version,
        zone: each.metadata.zone,
        state: found == null ? { tone: each.status === "UP" ? "good" : toneOfReason(each.status), text: each.status } : stateOfOther(found),
        because: found?.because ?? (each.status === "UP" ? null : `its status is ${[each.status, each.statusCause].filter(Boolean).join(": ")}`),
      };
    }),
  ];
  const isComplete = !search && cluster.omitted.members + cluster.omitted.outside === 0;
  for (const each of isComplete ? avoided : []) {
    if (!rows.some(({ id, uri }) => id === each.member || uri === each.uri)) {
      rows.push({ id: each.member, name: [each.member, aside("from another registry")], uri: each.uri, state: stateOfOther(each), because: each.because });
    }
  }
  for (const { instance } of cluster.calls) {
    const isMissing = /:\d+$/.test(instance) && !rows.some(({ id }) => id === instance);
    if (isMissing && (isComplete || (search && matches(search, instance)))) {
      rows.push({ id: instance, name: [instance, aside("no member")], state: { tone: "none", text: "called lately" } });
    }
  }
  const calls = new Map(cluster.calls.map((each) => [each.instance, each]));
  const percentOf = (version) => version?.percent ?? restOf(summary);
  const hasNoShare = (row) => row.lane == null && percentOf(summary.versions.find(({ version }) => version == row.version)) === 0
    && summary.versions.some((each) => each.callable > 0 && percentOf(each) > 0);
  return table(rows, ({ id }) => id, [
    ["Instance", ({ name }) => name],
    ["State", (row) => [
      badge(row.state.tone, row.state.text),
      aside(row.state.detail),
      row.because != null ? aside(`Not called because ${row.because}.`) : hasNoShare(row) && aside("Not called because its version has the share 0, unless no other can be reached."),
    ]],
    ["Address", ({ uri }) => uri],
    ["Version", ({ version }) => version],
    rows.some(({ zone }) => zone != null) && ["Zone", ({ zone }) => zone],
    ...(calls.size === 0 ? [] : [
      ["Calls in all", ({ id }) => calls.has(id) && [figure(calls.get(id).calls), calls.get(id).failed > 0 && aside(`${figure(calls.get(id).failed)} failed`), calls.get(id).underWay > 0 && aside(`${figure(calls.get(id).underWay)} under way`)]],
      ["Latency", ({ id }) => millis(calls.get(id)?.answerMillis)],
    ]),
  ]);
}

function stateOfOther({ reason }) {
  return { tone: toneOfReason(reason), text: reasonWords(reason) };
}

function failures(failedCalls, cluster, search) {
  const found = new Set(cluster.members.flatMap(({ nodeId, service: { instanceId } }) => [nodeId, instanceId]));
  const shown = failedCalls.filter((each) => found.has(each.instance) || matches(search, Object.values(each)));
  return table(shown, (each) => each.time, [
    ["Time", (each) => time(each.time)],
    ["Instance", ({ instance, address }) => [instance, aside(address)]],
    ["Version", ({ version, lane }) => [version, lane != null && aside(`lane ${lane}`)]],
    ["Request", ({ method, path }) => [method, path].filter(Boolean).join(" ")],
    ["Cause", ({ cause }) => cause],
  ]) || note(search ? "None matches the search." : "None.");
}

function versions(summary) {
  const { name } = summary;
  const named = summary.versions.filter(({ version }) => version != null);
  const hasShares = restOf(summary) != null;
  return (summary.versions.length > 1 || hasShares) && panel(
    "Versions",
    table(summary.versions, nameOf, [
      ["Version", nameOf],
      ["Share", (each) => shareOf(each, summary)],
      ["Can be called", (each) => `${figure(each.callable)} of ${figure(each.instances)}`],
      ...CALLS,
    ]),
    named.map((each) => commandsOf(each, summary)),
    hasShares && remove("Remove all shares", "gossiptraffic", {}, name),
  );
}

/** Only the commands that would do what their titles say. */
function commandsOf(own, summary) {
  const { version } = own;
  const share = (of, number) => ({ service: summary.name, version: of.version, percent: number });
  const others = summary.versions.filter((each) => each !== own);
  const called = others.filter(({ callable }) => callable > 0);
  const free = (restOf(summary) ?? 100) + (own.percent ?? 0);
  const takenBesides = (number) => called.reduce((sum, each) => sum + (each.percent ?? 0), called.some((each) => each.percent == null) ? free - number : 0);
  return [
    own.percent !== 0 && takenBesides(0) > 0 && post(`Withdraw version ${version}`, "gossiptraffic", share(own, 0)),
    own.percent !== 10 && own.callable > 0 && free >= 10 && takenBesides(10) === 90 && post(`Give version ${version} a share of 10 %`, "gossiptraffic", share(own, 10)),
    own.percent !== 100 && own.callable > 0
      && post(`Send all calls to version ${version}`, "gossiptraffic", ...others.filter((each) => each.percent > 0).map((each) => share(each, 0)), share(own, 100)),
  ];
}

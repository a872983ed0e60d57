// This node: its seeds, how the gossip works for it, and the add-ons that it uses.

import { isExposed, part } from "./api.js";
import { el } from "./dom.js";
import { aside, badge, facts, link, note, panel, table, time, whenRead } from "./widgets.js";
import { figure, millis, plain } from "./words.js";

export const node = {
  query: () => ({ limit: 0 }),
  draw: (cluster) => [
    el("div", { class: "columns" }, own(cluster), gossip(cluster)),
    panel("Seeds", seeds(cluster.seeds) || note("None is configured.")),
    messages(cluster.messages),
    isExposed("gossipnumbers") && panel("Numbers", whenRead(part("gossipnumbers"), numbers)),
    isExposed("gossiprevocations") && panel("Revocations", whenRead(part("gossiprevocations"), revocations)),
  ],
};

function own({ self, state, local, protocolVersion }) {
  return panel("This node", facts([
    ["Member", link("member", self)],
    ["State", plain(state)],
    ["Its service", local.status != null && local.status + (local.statusOverride == null ? "" : ", set by an operator")],
    ["Announces", [local.address, aside(local.addressSource)]],
    ["Listens at", local.bound],
    ["Encrypted", local.encrypted ? "yes" : "no"],
    ["Transport", local.transport],
    ["Protocol version", protocolVersion],
  ]));
}

function gossip({ local, convergence, lastMinute }) {
  return panel("Gossip", facts([
    ["Local health score", `${local.localHealthScore} (0 is healthy)`],
    ["Watch links", local.watchLinks],
    ["Same view", convergence.heard > 0 && `${figure(convergence.agreeing)} of ${figure(convergence.heard)} members heard lately`],
    ["Half have an update", convergence.lag50Millis != null && `after ${millis(convergence.lag50Millis)}`],
    ["Traffic", lastMinute.seconds > 0 && `${figure(Math.round(lastMinute.bytesSentPerSecond))} B/s sent, ${figure(Math.round(lastMinute.bytesReceivedPerSecond))} B/s received`],
    ["Suspicions, last minute", `${lastMinute.suspicions} raised here; ${lastMinute.falseSuspicions} of any member refuted`],
    ["Deaths, last minute", `${lastMinute.deaths} declared here; ${lastMinute.falseDeaths} members came back`],
  ]));
}

function seeds(all) {
  return table(all, ({ configured }) => configured, [
    ["Seed", ({ configured, resolved }) => [configured, aside(resolved.filter((each) => each !== configured).join(", "))]],
    ["Answers", ({ reachable, problem }) => [reachable == null ? badge("none", "not tried") : reachable ? badge("good", "yes") : badge("warn", "no"), aside(problem)]],
    ["Last contact", ({ lastContact }) => time(lastContact) ?? "never"],
  ]);
}

function messages({ published, delivered, missed, refused, lagMillis, unknown, unreadable, listenerFailed, waiting }) {
  return published + delivered + missed + refused > 0 && panel("Messages", facts([
    ["Published", figure(published)],
    ["Delivered", figure(delivered)],
    ["Times missed", figure(missed)],
    ["Refused", figure(refused)],
    ["Lag", `${lagMillis} ms`],
    ["Unknown name", unknown > 0 && figure(unknown)],
    ["Unreadable", unreadable > 0 && figure(unreadable)],
    ["Listener failed", listenerFailed > 0 && figure(listenerFailed)],
    ["Waiting", waiting > 0 && figure(waiting)],
  ]));
}

function numbers(answer) {
  return [
    answer.own.map(({ name, problem }) => problem != null && el("p", {}, `${name} has no value here, because ${problem}.`)),
    table(answer.numbers, ({ name }) => name, [
      ["Name", ({ name }) => name],
      ["Sum", ({ sum }) => figure(sum)],
      ["Average", ({ average }) => figure(average)],
      ["Least", ({ min }) => figure(min)],
      ["Most", ({ max, top }) => [figure(max), aside(top[0]?.member)]],
      ["Members", (each) => `${each.count} of ${each.members}`],
      ["Oldest", ({ oldestMillis }) => millis(oldestMillis)],
    ]) || note("No member shares a number."),
    answer.omitted > 0 && note(`${figure(answer.omitted)} more numbers are not listed.`),
  ];
}

function revocations(answer) {
  return [
    note("The list was ", answer.confirmedAt == null ? "never confirmed" : ["confirmed ", time(answer.confirmedAt)], "."),
    [
      answer.refusing && `This instance refuses traffic: ${answer.refusing}.`,
      answer.stale && `The list is stale, and gossip.revocation.when-stale is ${answer.whenStale}.`,
      answer.revision > 0 && !answer.complete && "This node does not hold exactly the list that the authority has confirmed.",
      ...answer.problems,
    ].filter(Boolean).map((text) => el("p", {}, text)),
    table(answer.revocations, ({ kind, subject }) => `${kind} ${subject}`, [
      ["Kind", ({ kind }) => kind],
      ["Subject", ({ subject }) => subject],
      ["Until", ({ until }) => time(until)],
      ["Applies to", ({ members }) => members.join(", ") || "no present member"],
    ]) || note("It is empty."),
  ];
}

// The list of members, and the state of a member in a word.

import { aside, badge, link, note, omitted, panel, table, time } from "./widgets.js";
import { figure, plain, reasonWords } from "./words.js";

/** The most members in a table. Those with a trouble come first. */
export const MEMBERS = 200;

const TONES = { DEPARTED: "bad", DOWN: "bad", QUARANTINED: "bad", CLOSED: "bad", SUSPECTED: "warn", FLAPPING: "warn", PASSED_OVER: "warn" };

/** Any other reason why an instance is not called is intended. */
export function toneOfReason(reason) {
  return TONES[reason] ?? "none";
}

/** A member that has departed has no status any more, whatever it announced last. */
export function stateOf({ state, status, notCalledReason, callsFailWith }) {
  if (state !== "ALIVE") {
    return { tone: { SUSPECT: "warn", DEAD: "bad", LEFT: "none" }[state], text: plain(state) };
  }
  if (callsFailWith != null) {
    return { tone: "bad", text: "calls fail", detail: `The last error was: ${callsFailWith}.` };
  }
  if (notCalledReason == null || notCalledReason === "NO_PORT" || notCalledReason === "SELF") {
    return { tone: "good", text: status ?? "alive" };
  }
  const reason = notCalledReason === "NOT_UP" ? status : notCalledReason;
  return { tone: toneOfReason(reason), text: reasonWords(reason) };
}

export function countsText({ alive, suspect, failed, left }) {
  return [[alive, "alive"], [suspect, "suspect"], [failed, "dead"], [left, "left"]]
    .filter(([number]) => number > 0)
    .map(([number, word]) => `${figure(number)} ${word}`)
    .join(", ");
}

export const members = {
  query: ({ search }) => ({ search, order: "trouble", limit: MEMBERS }),
  draw: (cluster) => panel(
    "Members",
    note(`${countsText(cluster.counts)}.`),
    table(cluster.members, ({ nodeId }) => nodeId, [
      ["Member", ({ nodeId }) => [link("member", nodeId), nodeId === cluster.self && aside("this node")]],
      ["State", (each) => [
        badge(stateOf(each).tone, stateOf(each).text),
        aside(stateOf(each).detail),
        each.notCalledReason != null && each.state !== "LEFT" && aside(`Not called because ${each.notCalledBecause}.`),
        each.state !== "ALIVE" && aside("Since ", time(each.since)),
      ]],
      ["Service", ({ service }) => service != null && [link("service", service.id), aside(service.uri)]],
      ["Version", ({ service }) => service?.version],
      cluster.zones.some(({ zone }) => zone != null) && ["Zone", ({ zone }) => zone],
      ["Gossip address", ({ address }) => address],
    ]) || note("No member matches the search."),
    omitted(cluster.omitted.members, "members"),
  ),
};

// What has happened to whom, the newest first.

import { part } from "./api.js";
import { el } from "./dom.js";
import { matches } from "./route.js";
import { aside, link, mark, note, panel, table, time, whenRead } from "./widgets.js";
import { exactMoment, figure, plain } from "./words.js";

const EVENTS = 200;

/** A search looks through more events than are shown. */
const SEARCHED = 1000;

const TYPES = {
  JOINED: ["good", "joined"],
  UPDATED: ["none", "changed"],
  RESTARTED: ["warn", "restarted"],
  SUSPECTED: ["warn", "came under suspicion"],
  RECOVERED: ["good", "recovered"],
  FAILED: ["bad", "was declared dead"],
  LEFT: ["none", "left"],
  FORGOTTEN: ["none", "was forgotten"],
  ZONE_UNREACHABLE: ["bad", "became unreachable"],
  ZONE_REACHABLE: ["good", "became reachable"],
  ISOLATED: ["bad", "lost contact"],
  CONNECTED: ["good", "regained contact"],
  CONFLICT: ["bad", "has the id of another process"],
  RESYNC: ["warn", "has a gap in its history"],
};

export const history = {
  query: ({ search }) => ({ search, limit: search ? EVENTS : 0 }),
  draw: (cluster, { search }) => panel(
    "History",
    whenRead(part("gossipevents", { limit: search ? SEARCHED : EVENTS }), ({ events, recorded }) => [
      note(`The times are those at which ${cluster.self} learned of it. `, recorded > events.length && `These are the last ${figure(events.length)} of ${figure(recorded)} events since its start.`),
      drawEvents(events, cluster, search),
    ]),
  ),
};

/** Draws the events that match a search themselves, or whose member the endpoint has found. */
export function drawEvents(events, cluster, search) {
  const found = new Set(cluster.members.map(({ nodeId }) => nodeId));
  const shown = events.filter(({ member, service, zone, reason, type }) => found.has(member) || matches(search, member, service, zone, reason, type, TYPES[type]?.[1]));
  return table(shown.slice(0, EVENTS), ({ sequence }) => sequence, [
    ["Time", ({ at }) => time(at, exactMoment)],
    ["What happened", ({ type, member, zone, reason }) => {
      const [tone, words] = TYPES[type] ?? ["none", plain(type)];
      return [
        el("span", { "data-tone": tone }, mark(tone)),
        type.startsWith("ZONE_") ? `Zone ${zone ?? "without a name"}` : link("member", member),
        ` ${words}`,
        aside(reason),
      ];
    }],
    ["Service", ({ service }) => service != null && link("service", service)],
  ]) || note(search ? "No event matches the search." : "Nothing has happened yet.");
}

// One member: its state, its service, and what spoke for and against it.

import { post, remove } from "./commands.js";
import { el } from "./dom.js";
import { stateOf } from "./members.js";
import { aside, badge, facts, link, note, panel, table, time } from "./widgets.js";
import { exactMoment, millis, plain } from "./words.js";

/** Each step of a trail as a sentence. The member in "by" has only seen most of them. */
const STEPS = {
  PROBE_FAILED: (member, by) => `${member} did not answer a probe of ${by}`,
  LINK_LOST: (member, by) => `The watch link from ${by} to ${member} broke`,
  CALL_FAILED: (member, by) => `A call from ${by} to ${member} failed`,
  ACCUSED: (member, by) => `${by} suspected ${member}`,
  PUT_OFF: (member, by) => `${by} gave ${member} more time`,
  LAST_LOOK_FAILED: (member, by) => `${member} did not answer the final probe of ${by}`,
  REFUTED: (member) => `${member} refuted the suspicion`,
  DEAD: (member) => `${member} was declared dead`,
  RETURNED: (member) => `${member} came back`,
  RESTARTED: (member) => `${member} restarted`,
};

export const member = {
  query: ({ name }) => ({ member: name }),
  draw(cluster, { name }) {
    const [found] = cluster.members;
    if (found == null) {
      return panel(name, note(`${cluster.self} knows no such member. One that has left or failed is forgotten after some time.`));
    }
    return [
      el("div", { class: "columns" }, record(found), found.service != null && offer(found)),
      panel("Evidence", trail(found) || note(found.trail == null ? "The node has not answered in time." : "Nothing has spoken against it.")),
    ];
  },
};

function record(found) {
  const { nodeId, state } = found;
  return panel(
    nodeId,
    facts([
      ["State", [badge(stateOf(found).tone, stateOf(found).text), aside(stateOf(found).detail)]],
      ["Not called", found.notCalledBecause != null && `because ${found.notCalledBecause}`],
      [`${state[0]}${plain(state).slice(1)} since`, time(found.since)],
      ["Suspected by", found.suspectedBy.join("; ")],
      ["Started", time(found.generation)],
      ["Last heard", time(found.lastSeen)],
      ["Round trip", millis(found.rttMillis)],
      ["Gossip address", found.address],
      ["Zone", found.zone],
      ["Local health score", found.localHealthScore != null && `${found.localHealthScore} (0 is healthy)`],
      ["Flap score", found.flapScore],
      ["Incarnation", found.incarnation],
      ["Keys", found.keys.join(", ")],
    ]),
    hasDeparted(found) && remove(`Forget ${nodeId}`, "gossip", { member: nodeId }),
  );
}

function hasDeparted({ state }) {
  return state === "DEAD" || state === "LEFT";
}

function offer(found) {
  const { service, nodeId, status } = found;
  const setStatus = (title, wanted) => post(title, "gossipinstances", { instance: nodeId, service: service.id, status: wanted });
  return panel(
    "Its instance",
    facts([
      ["Service", link("service", service.id)],
      ["Instance", service.instanceId],
      ["Status", !hasDeparted(found) && status],
      ["Address", service.uri],
      ["Version", service.version],
      ["Lane", service.lane],
      ["Weight", service.weight],
      ["Ports", Object.entries(service.ports).map(([name, port]) => `${name} ${port}`).join(", ")],
      ["Metadata", Object.keys(service.metadata).length > 0 && Object.entries(service.metadata).map(([key, value]) => el("div", {}, `${key} = ${value}`))],
    ]),
    !hasDeparted(found) && [
      status !== "OUT_OF_SERVICE" && setStatus(`Take ${nodeId} out of service`, "OUT_OF_SERVICE"),
      setStatus("End a status that an operator has set", "CANCEL_OVERRIDE"),
    ],
  );
}

function trail({ nodeId, trail: entries }) {
  return table([...(entries ?? []).entries()].reverse(), ([index]) => index, [
    ["Time", ([, { at }]) => time(at, exactMoment)],
    ["What happened", ([, { step, by, evidence, detail }]) => [
      STEPS[step]?.(nodeId, by) ?? plain(step),
      aside([evidence && `evidence: ${plain(evidence)}`, detail].filter(Boolean).join("; ")),
    ]],
    ["Figures", ([, entry]) => [
      entry.timerMillis != null && `${entry.step.endsWith("_FAILED") ? "the probe took" : "time to refute"} ${millis(entry.timerMillis)}`,
      entry.rttMillis != null && `round trip ${millis(entry.rttMillis)}`,
      entry.accuserHealth > 0 && `${entry.by} had the local health score ${entry.accuserHealth}`,
      entry.memberHealth > 0 && `${nodeId} had the local health score ${entry.memberHealth}`,
    ].filter(Boolean).join(", ")],
  ]);
}

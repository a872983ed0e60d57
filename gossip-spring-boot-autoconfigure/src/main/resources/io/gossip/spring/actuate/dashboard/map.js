// The members by zone, and who suspects whom.

import { byId, el, show, svg } from "./dom.js";
import { countsText, stateOf } from "./members.js";
import { hrefOf } from "./route.js";
import { badge, link, mark, note, omitted, panel } from "./widgets.js";

const MEMBERS = 1000;

/** With more members, each is a small square. */
const NAMED = 60;
const ARROWS = 200;
const ACCUSED = 50;

/** The member that Tab reaches. The arrow keys reach the others. */
let tabStop = null;
let accusations = [];

export const map = {
  query: ({ search }) => ({ search, order: "trouble", limit: MEMBERS }),
  draw(cluster) {
    const members = cluster.members.toSorted((a, b) => (a.zone ?? "").localeCompare(b.zone ?? "") || a.nodeId.localeCompare(b.nodeId));
    const accused = members.filter(({ state, accusers }) => state === "SUSPECT" && accusers.length > 0);
    accusations = accused.flatMap(({ nodeId, accusers }) => accusers.map((accuser) => [accuser, nodeId]));
    tabStop = members.some(({ nodeId }) => nodeId === tabStop) ? tabStop : members[0]?.nodeId;
    queueMicrotask(drawArrows); // when the members are in the document
    return panel(
      "Map",
      note(members.length === 0 ? "No member matches the search." : "An arrow leads to a suspect from the member that suspects it. The arrow keys move from member to member."),
      el(
        "div",
        { id: "map", "data-dense": members.length > NAMED && "" },
        [...Map.groupBy(members, ({ zone }) => zone ?? "")].map(([zone, inZone]) => drawZone(zone, inZone, cluster)),
        svg("svg", { id: "arrows", "aria-hidden": "true" }),
      ),
      omitted(cluster.omitted.members, "members"),
      el("ul", {}, accused.slice(0, ACCUSED).map(({ nodeId, suspectedBy }) => el("li", { "data-key": nodeId }, link("member", nodeId), ` is suspected by ${suspectedBy.join("; ")}`))),
    );
  },
};

function drawZone(zone, members, { zones, unreachableZones, self }) {
  const counts = zones.find((each) => (each.zone ?? "") === zone)?.counts;
  const isCutOff = unreachableZones.some((cut) => zone === cut || zone.startsWith(`${cut}/`));
  return el(
    "div",
    { class: "zone", "data-key": zone },
    el("h3", {}, zone || "No zone", " ", counts != null && el("span", { class: "quiet" }, countsText(counts)), " ", isCutOff && badge("bad", "unreachable")),
    el("ul", {}, members.map((member) => {
      const { nodeId, service } = member;
      const { tone, text } = stateOf(member);
      const words = [text, service?.id, nodeId === self && "this node"].filter(Boolean).join(", ");
      return el("li", { "data-key": nodeId }, el(
        "a",
        { class: "member", href: hrefOf({ view: "member", name: nodeId }), "data-tone": tone, tabindex: nodeId === tabStop ? 0 : -1, title: `${nodeId}: ${words}` },
        mark(tone),
        el("span", {}, el("strong", {}, nodeId), " ", el("span", { class: "aside" }, words)),
      ));
    })),
  );
}

function tiles() {
  return [...document.querySelectorAll("#map .member")];
}

function drawArrows() {
  const canvas = byId("arrows");
  if (canvas == null || accusations.length === 0 || accusations.length > ARROWS) {
    return;
  }
  const origin = canvas.getBoundingClientRect();
  const boxes = new Map(tiles().map((tile) => [tile.parentElement.dataset.key, tile.getBoundingClientRect()]));
  const middle = ({ x, y, width, height }) => ({ x: x + width / 2 - origin.x, y: y + height / 2 - origin.y });

  /** Where the line between the middles of two boxes leaves the first. */
  const edge = (box, other) => {
    const [from, to] = [middle(box), middle(other)];
    const share = Math.min(1, box.width / 2 / Math.abs(to.x - from.x), box.height / 2 / Math.abs(to.y - from.y));
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };
  show(
    canvas,
    svg("marker", { id: "head", viewBox: "0 0 8 8", refX: 7, refY: 4, markerWidth: 7, markerHeight: 7, orient: "auto" }, svg("path", { d: "M0 0 L8 4 L0 8 z" })),
    accusations
      .map((pair) => pair.map((id) => boxes.get(id)))
      .filter((pair) => pair.every(Boolean))
      .map(([from, to]) => svg("path", { d: `M${edge(from, to)} L${edge(to, from)}`, "marker-end": "url(#head)" })),
  );
}

/** The first member of another row that does not begin left or right of this one, or else the first of another row. */
function inNextRow(from, candidates) {
  const here = from.getBoundingClientRect();
  const others = candidates.filter((each) => each.getBoundingClientRect().y !== here.y);
  return others.find((each) => each.getBoundingClientRect().x === here.x) ?? others[0];
}

document.addEventListener("keydown", (event) => {
  const from = event.target;
  if (!from.matches("#map .member") || event.altKey || event.ctrlKey || event.metaKey) {
    return;
  }
  const all = tiles();
  const index = all.indexOf(from);
  const to = {
    ArrowRight: () => all[index + 1],
    ArrowLeft: () => all[index - 1],
    ArrowDown: () => inNextRow(from, all.slice(index + 1)),
    ArrowUp: () => inNextRow(from, all.slice(0, index).reverse()),
    Home: () => all[0],
    End: () => all.at(-1),
  }[event.key]?.();
  if (to != null) {
    event.preventDefault();
    from.tabIndex = -1;
    to.tabIndex = 0;
    tabStop = to.parentElement.dataset.key;
    to.focus();
  }
});

addEventListener("resize", drawArrows);

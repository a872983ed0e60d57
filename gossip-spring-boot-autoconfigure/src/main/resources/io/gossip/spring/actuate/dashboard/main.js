// Reads the cluster for the view of the present URL, draws it, and says when it is old.

import { outdateParts, read, readParts, SILENCE } from "./api.js";
import { byId, el, show, visible } from "./dom.js";
import { history as events } from "./history.js";
import { map } from "./map.js";
import { member } from "./member.js";
import { members } from "./members.js";
import { node } from "./node.js";
import { currentRoute, hrefOf, TABS } from "./route.js";
import { service, services } from "./services.js";
import { setting, settings } from "./settings.js";
import { drawVerdict, judge } from "./verdict.js";
import { mark, note, time } from "./widgets.js";
import { count } from "./words.js";

/** Each view has the parameters for the endpoint gossip, and draws its answer. */
const VIEWS = { services, service, members, member, map, settings, setting, history: events, node };

/** The views that a search does not narrow. It leaves them for a list. */
const LISTS = { member: "members", setting: "settings", node: "members" };

/** The pause between two readings. A reading costs the application time for each member. */
const PAUSE_MILLIS = 2000;
const PAUSE_MILLIS_PER_MEMBER = 2;

/** The pause in a hidden tab, whose title must stay true, and while the browser might ask for a password. */
const LONG_PAUSE_MILLIS = 30_000;

/** An answer that takes longer is missing. */
const LATE_MILLIS = 3000;
const TYPING_MILLIS = 200;

const UNREADABLE = "The page cannot show the answer. If the application has a new version, reload the page.";

let route = currentRoute();

/** The last answer, the route that it was read for, and when it came. */
let last = null;
let whyOld = null;
let isPaused = false;
let readings = 0;
let timer;

async function refresh() {
  const reading = ++readings;
  const wanted = route;
  clearTimeout(timer);
  timer = setTimeout(() => setOld(SILENCE), LATE_MILLIS);
  let needsSignIn = false;
  const answer = await read("gossip", VIEWS[wanted.view].query(wanted)).catch((error) => error);
  if (reading !== readings) {
    return;
  }
  clearTimeout(timer);
  if (answer instanceof Error) {
    needsSignIn = answer.status === 401;
    setOld(answer.message);
  } else {
    take(answer, wanted);
  }
  timer = isPaused ? undefined : setTimeout(refresh, document.hidden || needsSignIn ? LONG_PAUSE_MILLIS : pause());
}

function pause() {
  return Math.max(PAUSE_MILLIS, PAUSE_MILLIS_PER_MEMBER * (last?.size ?? 0));
}

function take(cluster, wanted) {
  const hasLeft = cluster.state === "LEFT" || cluster.state === "LEAVING";
  const size = Object.values(cluster.counts ?? {}).reduce((sum, each) => sum + each, 0);
  last = { cluster, route: wanted, size, readAt: Date.now(), at: hasLeft && last != null ? last.at : cluster.time };
  outdateParts();
  setOld(hasLeft ? `${cluster.self} has left the cluster, and learns nothing new.` : isPaused ? "The page is paused." : null);
}

function setOld(why) {
  whyOld = why;
  draw();
}

function draw() {
  try {
    drawLast();
  } catch (error) {
    console.error(error);
    last = null;
    whyOld = UNREADABLE;
    drawLast();
  }
}

function drawLast() {
  const isOld = whyOld != null;
  document.body.toggleAttribute("data-old", isOld);
  show(byId("old"), isOld && el("p", {}, mark("warn"), el("strong", {}, last == null ? "No data. " : ["Old data from ", time(last.at), ". "]), whyOld));
  show(byId("views"), Object.entries(TABS).map(([view, title]) => el("a", { href: hrefOf({ view, search: route.search }), "aria-current": view === route.tab && "page" }, title)));
  if (last == null) {
    document.title = "No data – gossip";
    show(byId("verdict"));
    show(byId("view"));
    return;
  }
  const { cluster } = last;
  const verdict = judge(cluster);
  document.title = visible(`${isOld ? "Old data" : verdict.brief} – ${route.name ?? TABS[route.tab]} – ${cluster.cluster}`);
  show(byId("who"), el("h1", {}, cluster.cluster), note(`${count(cluster.counts.alive + cluster.counts.suspect, "member")}, as seen by `, el("strong", {}, cluster.self)));
  show(byId("verdict"), drawVerdict(cluster, verdict, isOld));
  show(byId("said"), isOld ? "" : verdict.tone === "warn" ? "No problem, but warnings." : verdict.sentence);
  const isOfThisView = last.route.view === route.view && last.route.name === route.name && (!isOld || last.route.search === route.search);
  show(byId("view"), el(
    "div",
    { "data-key": hrefOf({ ...route, search: "" }) },
    isOfThisView ? drawView(isOld) : note(isOld && !isPaused ? "This view cannot be read now." : "Loading…"),
  ));
  readParts(draw);
}

/** A view that cannot be drawn must not take the verdict with it. */
function drawView(isOld) {
  try {
    return VIEWS[route.view].draw(last.cluster, last.route, isOld ? null : draw);
  } catch (error) {
    console.error(error);
    return note(UNREADABLE);
  }
}

function followUrl() {
  route = currentRoute();
  if (byId("search").value !== route.search) {
    byId("search").value = route.search;
  }
  if (last != null) {
    draw();
  }
  refresh();
}

document.addEventListener("click", (event) => {
  const href = event.target.closest("a")?.getAttribute("href");
  if (href != null && !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)) {
    event.preventDefault();
    const isTab = byId("views").contains(event.target);
    if (href !== location.search) {
      history.pushState(null, "", href);
    }
    followUrl();
    if (!isTab) {
      byId("view").focus({ preventScroll: true });
    }
    const { top } = byId("views").getBoundingClientRect();
    if (top < 0 || top > innerHeight / 2) {
      byId("views").scrollIntoView();
    }
  }
});

let typing;
byId("search").addEventListener("input", ({ target }) => {
  clearTimeout(typing);
  typing = setTimeout(() => {
    const href = hrefOf({ ...route, view: LISTS[route.view] ?? route.view, search: target.value });
    history[route.search && !(route.view in LISTS) ? "replaceState" : "pushState"](null, "", href);
    followUrl();
  }, TYPING_MILLIS);
});

byId("pause").addEventListener("click", ({ target }) => {
  isPaused = !isPaused;
  target.ariaPressed = String(isPaused);
  refresh();
});

// Timers stand still while a tab is frozen or the computer sleeps.
document.addEventListener("visibilitychange", () => {
  if (!document.hidden && !isPaused) {
    if (last != null && Date.now() - last.readAt > pause() + LATE_MILLIS) {
      setOld(whyOld ?? "The page is reading again.");
    }
    refresh();
  }
});

addEventListener("popstate", followUrl);
followUrl();

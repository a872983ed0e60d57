// The URL of each view. It is a query and no fragment, because that outlasts the redirects of a sign-in.

/** The views that show one thing, by the parameter that names it, and the list that each belongs to. */
const DETAILS = { service: "services", member: "members", setting: "settings" };

export const TABS = { services: "Services", members: "Members", map: "Map", settings: "Settings", history: "History", node: "This node" };

/** Returns the view of the present URL, its tab, the name of its subject, and the search. */
export function currentRoute() {
  const query = new URLSearchParams(location.search);
  const search = query.get("q") ?? "";
  const detail = Object.keys(DETAILS).find((name) => query.get(name));
  if (detail != null) {
    return { view: detail, tab: DETAILS[detail], name: query.get(detail), search };
  }
  const view = Object.hasOwn(TABS, query.get("view")) ? query.get("view") : "services";
  return { view, tab: view, search };
}

export function hrefOf({ view, name, search }) {
  const query = new URLSearchParams(Object.hasOwn(DETAILS, view) ? { [view]: name } : { view });
  if (search) {
    query.set("q", search);
  }
  return `?${query}`;
}

/** Whether the texts have all words of a search. The endpoint searches the members in the same way. */
export function matches(search, ...texts) {
  const all = texts.flat().join(" ").toLowerCase();
  return search.toLowerCase().split(/\s+/).every((word) => all.includes(word));
}

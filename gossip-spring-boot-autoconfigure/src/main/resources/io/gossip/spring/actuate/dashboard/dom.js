// The only way into the document: text stays text, whatever comes from the network.

/** These characters reverse the text around them, so that one name reads as another. */
const OVERRIDES = /[\u202a-\u202e\u2066-\u2069]/g;

/** Creates an element. Children may be texts, numbers and lists; null and false are left out, also as attributes. */
export function el(name, attributes = {}, ...children) {
  return fill(document.createElement(name), attributes, children);
}

export function svg(name, attributes = {}, ...children) {
  return fill(document.createElementNS("http://www.w3.org/2000/svg", name), attributes, children);
}

export function visible(text) {
  return String(text).replace(OVERRIDES, "\ufffd");
}

export function byId(id) {
  return document.getElementById(id);
}

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value != null && value !== false) {
      element.setAttribute(name, visible(value));
    }
  }
  for (const child of children.flat(Infinity)) {
    if (child != null && child !== false) {
      element.append(child instanceof Node ? child : visible(child));
    }
  }
  return element;
}

/**
 * Gives an element these children, and changes only what differs. So the focus, a selected text and
 * an opened <details> outlast each reading. An element with a data-key keeps its identity when it moves.
 */
export function show(element, ...children) {
  patchChildren(element, el("div", {}, children));
}

function patchChildren(present, wanted) {
  const former = Map.groupBy(present.childNodes, keyOf);
  const next = [...wanted.childNodes].map((child) => {
    const match = former.get(keyOf(child))?.shift();
    return match == null ? child : patch(match, child);
  });
  former.forEach((unused) => unused.forEach((child) => child.remove()));
  const focused = next.find((child) => child.contains(document.activeElement));
  let place = present.firstChild;
  for (const child of next) {
    if (child === place || child === focused) { // moving an element would take its focus
      place = child.nextSibling;
    } else {
      present.insertBefore(child, place);
    }
  }
}

function keyOf(node) {
  return `${node.nodeName} ${node.dataset?.key ?? ""}`;
}

function patch(present, wanted) {
  if (present.isEqualNode(wanted)) {
    return present;
  }
  if (present instanceof Text) {
    present.data = wanted.data;
    return present;
  }
  for (const name of present.getAttributeNames()) {
    if (name !== "open" && !wanted.hasAttribute(name)) {
      present.removeAttribute(name);
    }
  }
  for (const { name, value } of wanted.attributes) {
    if (present.getAttribute(name) !== value) {
      present.setAttribute(name, value);
    }
  }
  patchChildren(present, wanted);
  return present;
}

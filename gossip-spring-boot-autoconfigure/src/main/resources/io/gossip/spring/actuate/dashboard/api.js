// Reads the endpoints with the rights of the reader. They leave out what is null, so the page tests with "== null".

const PATIENCE_MILLIS = 10_000;

const paths = document.body.dataset;
const exposed = new Set(paths.exposed.split(" "));

/** Why something could not be read, as a sentence. The status is 0 without an answer. */
export class ReadError extends Error {
  constructor(status, sentence) {
    super(sentence);
    this.status = status;
  }
}

export const SILENCE = "The application does not answer.";

export function isExposed(endpoint) {
  return exposed.has(endpoint);
}

/** The URL of an endpoint. Parameters without a value are left out. */
export function urlOf(endpoint, parameters = {}, segment = null) {
  const url = new URL(paths[endpoint] + (segment == null ? "" : `/${encodeURIComponent(segment)}`), location.href);
  url.username = "";
  url.password = "";
  url.search = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value != null && value !== ""));
  return url.href;
}

export async function read(endpoint, parameters, segment) {
  if (!isExposed(endpoint)) {
    throw new ReadError(404, `To see this, add ${endpoint} to management.endpoints.web.exposure.include.`);
  }
  try {
    const response = await fetch(urlOf(endpoint, parameters, segment), {
      headers: { Accept: "application/json" },
      cache: "no-store",
      redirect: "manual",
      signal: AbortSignal.timeout(PATIENCE_MILLIS),
    });
    if (!response.ok) {
      const status = response.type === "opaqueredirect" ? 401 : response.status;
      throw new ReadError(status, sentence(status, endpoint));
    }
    return await response.json();
  } catch (error) {
    throw error instanceof ReadError ? error : new ReadError(0, error instanceof SyntaxError ? `The answer of ${endpoint} is no JSON.` : SILENCE);
  }
}

function sentence(status, endpoint) {
  switch (status) {
    case 401:
      return "You are not signed in. Reload the page to sign in.";
    case 403:
      return `You may not read the endpoint ${endpoint} (403).`;
    case 404:
      return endpoint === "gossip" ? "The node has left the cluster, or does not run (404)." : `The endpoint ${endpoint} has nothing on this (404).`;
    default:
      return `The endpoint ${endpoint} answers with the status ${status}.`;
  }
}

const parts = new Map();

/**
 * The last answer of an endpoint that only one view needs: { value }, { error }, or {} before the
 * first one. A view asks for it while it is drawn, and it is read for as long as a view does so.
 */
export function part(...request) {
  const key = JSON.stringify(request);
  if (!parts.has(key)) {
    parts.set(key, { request, answer: {}, isDue: true });
  }
  const known = parts.get(key);
  known.isWanted = true;
  return known.answer;
}

/** Makes each part due, but not one that was refused: the browser might ask for a password each time. */
export function outdateParts() {
  parts.forEach((each) => (each.isDue = ![401, 403].includes(each.answer.error?.status)));
}

/** Forgets the parts that were not asked for since the last call, and reads those that are due. */
export function readParts(onAnswer) {
  for (const [key, each] of parts) {
    if (!each.isWanted) {
      parts.delete(key);
    } else if (each.isDue && !each.isUnderWay) {
      each.isDue = false;
      each.isUnderWay = true;
      read(...each.request)
        .then((value) => ({ value }), (error) => ({ error }))
        .then((answer) => {
          each.answer = answer;
          each.isUnderWay = false;
          onAnswer();
        });
    }
    each.isWanted = false;
  }
}

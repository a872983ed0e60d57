// How times and figures are written, the same everywhere on the page.

const DATE_AND_TIME = { year: "numeric", month: "short", day: "numeric", hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23", timeZoneName: "short" };
const MOMENT = new Intl.DateTimeFormat("en-GB", DATE_AND_TIME);
const EXACT_MOMENT = new Intl.DateTimeFormat("en-GB", { ...DATE_AND_TIME, fractionalSecondDigits: 3 });
const FIGURE = new Intl.NumberFormat("en", { maximumSignificantDigits: 3, maximumFractionDigits: 0, roundingPriority: "morePrecision" });
const LIST = new Intl.ListFormat("en-GB");

/** Date, time and time zone. */
export function moment(instant) {
  return instant == null ? null : MOMENT.format(new Date(instant));
}

export function exactMoment(instant) {
  return EXACT_MOMENT.format(new Date(instant));
}

/** The time between two instants of the same clock, in one unit. */
export function between(earlier, later) {
  const seconds = Math.max(0, (new Date(later) - new Date(earlier)) / 1000);
  const [size, unit] = [[86_400, "days"], [3600, "h"], [60, "min"]].find(([each]) => seconds >= 2 * each) ?? [1, "s"];
  return `${Math.floor(seconds / size)} ${unit}`;
}

export function figure(value) {
  return value == null ? null : FIGURE.format(value);
}

export function millis(value) {
  return value == null ? null : value < 1000 ? `${value.toFixed(value < 10 ? 1 : 0)}\u00a0ms` : `${(value / 1000).toFixed(1)}\u00a0s`;
}

/** A share that is neither rounded down to nothing nor up to all. */
export function percent(some, all) {
  return `${some === 0 ? 0 : some >= all ? 100 : Math.min(99, Math.max(1, Math.round((100 * some) / all)))} %`;
}

export function count(number, noun) {
  return `${figure(number)} ${noun}${number === 1 ? "" : "s"}`;
}

export function listed(texts) {
  return LIST.format(texts);
}

/** The word for a constant of an endpoint. */
export function plain(constant) {
  return constant.toLowerCase().replaceAll("_", " ");
}

const REASONS = {
  DEPARTED: "dead",
  REVOKED: "revoked",
  NO_PORT: "without a port",
  NO_WEIGHT: "with the weight 0",
  IN_LANE: "in a lane",
  SELF: "this node",
  UNLISTED: "not selected",
  QUARANTINED: "in quarantine",
  CLOSED: "closed",
  SUSPECTED: "suspected",
  FLAPPING: "flapping",
  PASSED_OVER: "passed over",
};

/** The short words for the reason why an instance is not called. A status stays as it is. */
export function reasonWords(reason) {
  return REASONS[reason] ?? reason;
}

// Lines of the history, the newest first.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, spoken } from "../base/dom.js";
import { status } from "../base/live.js";
import { allVms, ownVolumes } from "../base/looks.js";
import { address, resourceAddress } from "../base/route.js";
import { clock, day } from "../base/time.js";
import { codeTag } from "./offer.js";
import { answered, nothing } from "./panel.js";
import { sign } from "./signs.js";

/** @param {HistoryEvent} event */
export const isByPerson = ({ author }) => author !== "" && author !== "cluster";

/** @param {HistoryEvent} event */
export const isTrouble = ({ gravity }) => gravity === "TROUBLE";

/** These outages follow from a failure that has its own event. */
const CONSEQUENCES = ["NODE_LOST", "RECOVERY"];

/** One lost server is one failure, regardless of its services. @param {HistoryEvent} event */
export const isFailure = (event) =>
  isTrouble(event) &&
  !(event.code === "outage-began" && CONSEQUENCES.includes(event.fields?.cause ?? ""));

/** A test for the events about an outage of a VM's own volume. */
export function volumeOutages() {
  const volumes = status.value ? ownVolumes(status.value, allVms(status.value)) : [];
  return (/** @type {HistoryEvent} */ { code, resource }) =>
    !!code?.startsWith("outage-") && volumes.includes(resource ?? "");
}

/** The cluster's own bookkeeping, which most readers can skip. @param {HistoryEvent} event */
export const isInternal = ({ code }) => code === "term-began" || code === "override-completed";

/** @param {HistoryEvent} event @returns {Sign} */
export function eventSign(event) {
  if (isTrouble(event)) return "bad";
  if (isByPerson(event)) return "person";
  return event.gravity === "CHANGE" ? "next" : "off";
}

/** @param {HistoryEvent[]} events the oldest first, as the daemon tells them */
export function eventList(events) {
  if (!events.length) return nothing("No events.");
  const days = Map.groupBy(events.toReversed(), (event) => day(event.at));
  return [...days].map(([name, its]) => [el("h3.day", name), el("ol.events", its.map(entry))]);
}

/** @param {HistoryEvent} event */
function entry(event) {
  const href = event.resource
    ? resourceAddress(event.resource)
    : event.node && address("node", event.node);
  return el(
    "li",
    { class: `is-${eventSign(event)}` },
    el("time", { dateTime: event.at }, clock(event.at)),
    sign(eventSign(event)),
    el(
      "span",
      isTrouble(event) && spoken("Failure: "),
      href ? el("a", { href }, event.text) : event.text,
      isByPerson(event) && el("span.faint", ` by ${event.author}`),
      event.code && [" ", codeTag(event.code)],
    ),
  );
}

/** The last things that happened to a resource or a node. @param {{ resource?: string, node?: string }} about */
export function Lately({ resource, node }) {
  const asked = useAnswer(() => get("history", { resource, node, limit: 10 }), resource ?? node);
  return answered(asked, ({ events }) => eventList(events.filter((event) => !isInternal(event))));
}

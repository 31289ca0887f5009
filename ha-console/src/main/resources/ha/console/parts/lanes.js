// The history along an axis of time: a lane for each node, and one for the cluster.

import { el } from "../base/dom.js";
import { clock, HOUR_MS, moment } from "../base/time.js";
import { eventSign } from "./events.js";
import { sign } from "./signs.js";

/** Events that lie closer than this part of the axis share a mark. */
const SLOTS = 60;

/** @type {Sign[]} */
const FIRST_SEEN = ["bad", "person", "next", "off"];

/**
 * @param {object} props
 * @param {HistoryEvent[]} props.events
 * @param {string[]} props.nodes
 * @param {number} props.from
 * @param {number} props.to
 * @param {(from: number, to: number) => void} props.zoom
 */
export function Lanes({ events, nodes, from, to, zoom }) {
  const width = (to - from) / SLOTS;
  const slotOf = (/** @type {HistoryEvent} */ e) =>
    Math.min(SLOTS - 1, Math.max(0, Math.floor((Date.parse(e.at) - from) / width)));
  const byNode = Map.groupBy(events, (e) => (e.node && nodes.includes(e.node) ? e.node : ""));
  const tick = (/** @type {number} */ at) =>
    to - from > 24 * HOUR_MS ? moment(at).replace(/ \d{4}|:\d\d$/g, "") : clock(at);

  /** @param {[number, HistoryEvent[]]} slot */
  const mark = ([slot, its]) => {
    const shown = FIRST_SEEN.find((s) => its.some((e) => eventSign(e) === s)) ?? "off";
    const told = its.slice(0, 8).map((e) => `${clock(e.at)} ${e.text}`);
    const onClick = () => zoom(from + (slot - 1) * width, from + (slot + 2) * width);
    return el(
      "svg.mark",
      { x: `${((slot + 0.5) * 100) / SLOTS}%`, y: "50%", onClick },
      el("title", told.join("\n")),
      el("circle", { r: 9 }),
      sign(shown, { x: -8, y: -8, width: 16, height: 16 }),
    );
  };

  return el(
    "div.lanes",
    { role: "img", "aria-label": "When what happened on which node; the list below says the same" },
    ["", ...nodes].map((node) => [
      el("span", node || "cluster"),
      el(
        "svg.lane",
        el("line", { x1: 0, x2: "100%", y1: "50%", y2: "50%" }),
        [...Map.groupBy(byNode.get(node) ?? [], slotOf)].map(mark),
      ),
    ]),
    el(
      "div.axis",
      [0, 1, 2, 3, 4].map((i) => el("span", tick(from + ((to - from) * i) / 4))),
    ),
  );
}

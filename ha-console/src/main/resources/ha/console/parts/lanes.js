// The history along an axis of time: a lane for the cluster, each node and each service with an outage.

import { el } from "../base/dom.js";
import { clock, duration, HOUR_MS, moment, precise } from "../base/time.js";
import { eventSign } from "./events.js";
import { phasesOf, phasesText } from "./outages.js";
import { sign } from "./signs.js";

/** Events that lie closer than this part of the axis share a mark. */
const SLOTS = 60;
const MAX_SERVICES = 12;

/** @type {Sign[]} */
const FIRST_SEEN = ["bad", "person", "next", "off"];

/**
 * @param {object} props
 * @param {HistoryEvent[]} props.events
 * @param {OutageItem[]} props.outages
 * @param {string[]} props.nodes
 * @param {number} props.from
 * @param {number} props.to
 * @param {(from: number, to: number) => void} props.zoom
 */
export function Lanes({ events, outages, nodes, from, to, zoom }) {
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

  const percent = (/** @type {number} */ at) =>
    Math.min(100, Math.max(0, ((at - from) * 100) / (to - from)));

  /** @param {OutageItem} item */
  const span = (item) => {
    const began = Date.parse(item.outage.began);
    const ms = duration(item.duration);
    const end = item.outage.ended ? began + ms : to;
    /** @param {string} kind @param {number} left @param {number} right */
    const bar = (kind, left, right) =>
      el(`rect.${kind}`, {
        x: `${percent(left)}%`,
        width: `${Math.max(percent(right) - percent(left), 0.01)}%`,
        y: "25%",
        height: "50%",
      });
    let start = began;
    const parts = phasesText(item) ? phasesOf(item) : [];
    const margin = Math.max((end - began) / 4, 1000);
    return el(
      "g.span",
      { class: item.planned && "planned", onClick: () => zoom(began - margin, end + margin) },
      el(
        "title",
        [`${item.outage.service}: down for ${precise(ms)}`, item.why, phasesText(item)]
          .join("\n")
          .trim(),
      ),
      // Its outline keeps a short outage visible on a long axis.
      bar("total", began, end),
      parts.map(({ name, ms }) => bar(name, start, (start += ms))),
    );
  };
  const baseline = () => el("line", { x1: 0, x2: "100%", y1: "50%", y2: "50%" });
  const services = [...Map.groupBy(outages, (item) => item.outage.service)];

  return el(
    "div.lanes",
    {
      role: "img",
      "aria-label":
        "Events by node and outages by service. The lists below contain the same information.",
    },
    ["", ...nodes].map((node) => [
      el("span", node || "cluster"),
      el("svg.lane", baseline(), [...Map.groupBy(byNode.get(node) ?? [], slotOf)].map(mark)),
    ]),
    services
      .slice(0, MAX_SERVICES)
      .map(([service, its]) => [el("strong", service), el("svg.lane", baseline(), its.map(span))]),
    services.length > MAX_SERVICES && [
      el("span"),
      el("span.faint", `${services.length - MAX_SERVICES} more services are listed below.`),
    ],
    el(
      "div.axis",
      [0, 1, 2, 3, 4].map((i) => el("span", tick(from + ((to - from) * i) / 4))),
    ),
  );
}

// What the night did: when, where, by whom and why.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { counted, el, h, useState } from "../base/dom.js";
import { lastVisit } from "../base/preferences.js";
import { clock, HOUR_MS, now } from "../base/time.js";
import { eventList, isByPerson, isTrouble } from "../parts/events.js";
import { Lanes } from "../parts/lanes.js";
import { answered, choice, heading, nothing, panel, search } from "../parts/panel.js";
import { signed } from "../parts/signs.js";

/** @type {Record<string, () => number | undefined>} */
const SINCE = {
  "last visit": () => lastVisit.value,
  "1 hour": () => now() - HOUR_MS,
  "12 hours": () => now() - 12 * HOUR_MS,
  "7 days": () => now() - 7 * 24 * HOUR_MS,
  all: () => 0,
};

/** @type {Record<string, (event: HistoryEvent) => boolean>} */
const KINDS = { everything: () => true, trouble: isTrouble, "by people": isByPerson };

/** As many as the daemon keeps. */
const ALL = 1000;

/** @param {{ status: ClusterStatus }} props */
export function Timeline({ status }) {
  const [range, setRange] = useState("12 hours");
  const [kind, setKind] = useState("everything");
  const [text, setText] = useState("");
  const [zoomed, setZoomed] = useState(/** @type {number[] | undefined} */ (undefined));
  const asked = useAnswer(() => get("history", { limit: ALL }));
  const ranges = Object.keys(SINCE).filter((name) => SINCE[name]() !== undefined);
  const [from, to] = zoomed ?? [SINCE[range]() ?? 0, Infinity];
  const events = (asked.answer?.events ?? [])
    .filter((e) => Date.parse(e.at) >= from && Date.parse(e.at) <= to && KINDS[kind](e))
    .filter((e) => `${e.text} ${e.author}`.toLowerCase().includes(text.toLowerCase()));
  const nodes = status.nodes.map((node) => node.name);
  return [
    heading(
      "Timeline",
      `Times are those of ${Intl.DateTimeFormat().resolvedOptions().timeZone}.`,
      choice(
        "Since",
        ranges,
        zoomed ? "" : range,
        (name) => (setRange(name), setZoomed(undefined)),
      ),
    ),
    panel(
      "When and where",
      Drawing,
      { asked, events, nodes, zoomed, setZoomed },
      zoomed &&
        el(
          "button",
          { onClick: () => setZoomed(undefined) },
          `${clock(from)} to ${clock(to)}: show all again`,
        ),
    ),
    panel(
      counted(events.length, "event"),
      List,
      { asked, events, from },
      el(
        "div.tools",
        search("Find words or a person", text, setText),
        choice("Events shown", Object.keys(KINDS), kind, setKind),
      ),
    ),
  ];
}

/** @typedef {{ asked: import("../base/answer.js").Asked<Answers["history"]>, events: HistoryEvent[] }} Found */

/** @param {Found & { nodes: string[], zoomed?: number[], setZoomed: (range: number[]) => void }} props */
function Drawing({ asked, events, nodes, zoomed, setZoomed }) {
  return answered(asked, () => {
    if (!events.length) return nothing("Nothing to draw.");
    const [from, to] = zoomed ?? [Date.parse(events[0].at) - 1000, now()];
    return [
      h(Lanes, { events, nodes, from, to, zoom: (...range) => setZoomed(range) }),
      el(
        "p.legend",
        signed("bad", "trouble"),
        signed("person", "by a person"),
        signed("next", "change"),
        signed("off", "decision"),
        "Click a mark to look closer.",
      ),
    ];
  });
}

/** @param {Found & { from: number }} props */
function List({ asked, events, from }) {
  return answered(asked, ({ events: kept }) => [
    eventList(events),
    kept.length >= ALL &&
      Date.parse(kept[0].at) > from &&
      nothing(`The cluster keeps its newest ${ALL} events; older ones are gone.`),
  ]);
}

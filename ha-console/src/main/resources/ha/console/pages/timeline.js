// The history and the outages of a period.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { counted, el, h, useState } from "../base/dom.js";
import { allVms, ownVolumes } from "../base/looks.js";
import { lastVisit } from "../base/preferences.js";
import { clock, HOUR_MS, now } from "../base/time.js";
import { eventList, isByPerson, isInternal, isTrouble, volumeOutages } from "../parts/events.js";
import { Lanes } from "../parts/lanes.js";
import { OutageTable } from "../parts/outages.js";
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
const KINDS = {
  standard: (event) => !isInternal(event),
  failures: isTrouble,
  "user actions": isByPerson,
  "with internal events": () => true,
};

const SPANS = [
  ["total", "outage"],
  ["detection", "detection"],
  ["fencing", "fencing"],
  ["start", "start"],
  ["planned", "planned stop"],
];

/** As many as the daemon keeps. */
const ALL = 1000;

/** @param {{ status: ClusterStatus }} props */
export function Timeline({ status }) {
  const [range, setRange] = useState("12 hours");
  const [kind, setKind] = useState("standard");
  const [text, setText] = useState("");
  const [zoomed, setZoomed] = useState(/** @type {number[] | undefined} */ (undefined));
  const asked = useAnswer(() => get("history", { limit: ALL }));
  const report = useAnswer(
    () => get("outages", { since: new Date(SINCE[range]() ?? 0).toISOString() }),
    range,
  );
  const ranges = Object.keys(SINCE).filter((name) => SINCE[name]() !== undefined);
  const [from, to] = zoomed ?? [SINCE[range]() ?? 0, Infinity];
  // The outage of a VM is listed, so that of its volume would only repeat it.
  const detailed = kind === "with internal events";
  const volumes = detailed ? [] : ownVolumes(status, allVms(status));
  const isVolumeOutage = volumeOutages();
  const events = (asked.answer?.events ?? [])
    .filter((e) => detailed || !isVolumeOutage(e))
    .filter((e) => Date.parse(e.at) >= from && Date.parse(e.at) <= to && KINDS[kind](e))
    .filter((e) =>
      `${e.text} ${e.author} ${e.code ?? ""}`.toLowerCase().includes(text.toLowerCase()),
    );
  const outages = (report.answer?.outages ?? []).filter(
    ({ outage }) =>
      !volumes.includes(outage.service) &&
      Date.parse(outage.began) <= to &&
      (!outage.ended || Date.parse(outage.ended) >= from),
  );
  const nodes = status.nodes.map((node) => node.name);
  return [
    heading(
      "Timeline",
      `Times are in the time zone ${Intl.DateTimeFormat().resolvedOptions().timeZone}.`,
      choice(
        "Since",
        ranges,
        zoomed ? "" : range,
        (name) => (setRange(name), setZoomed(undefined)),
      ),
    ),
    panel(
      "Events and outages",
      Drawing,
      { asked, events, outages, nodes, start: from, zoomed, setZoomed },
      zoomed &&
        el(
          "button",
          { onClick: () => setZoomed(undefined) },
          `${clock(from)} to ${clock(to)}: reset zoom`,
        ),
    ),
    panel("Outages", Outages, { report, outages }),
    panel(
      counted(events.length, "event"),
      List,
      { asked, events, from },
      el(
        "div.tools",
        search("Search text, code or user", text, setText),
        choice("Events shown", Object.keys(KINDS), kind, setKind),
      ),
    ),
  ];
}

/** @typedef {{ asked: import("../base/answer.js").Asked<Answers["history"]>, events: HistoryEvent[] }} Found */

/** @param {Found & { outages: OutageItem[], nodes: string[], start: number, zoomed?: number[], setZoomed: (range: number[]) => void }} props */
function Drawing({ asked, events, outages, nodes, start, zoomed, setZoomed }) {
  return answered(asked, () => {
    const times = [...events.map((e) => e.at), ...outages.map((item) => item.outage.began)].map(
      Date.parse,
    );
    if (!times.length) return nothing("No events in this period.");
    const [from, to] = zoomed ?? [Math.max(start, Math.min(...times) - 1000), now()];
    return [
      h(Lanes, { events, outages, nodes, from, to, zoom: (...range) => setZoomed(range) }),
      el(
        "p.legend",
        signed("bad", "failure"),
        signed("person", "user action"),
        signed("next", "change"),
        signed("off", "routine"),
        outages.length > 0 &&
          SPANS.map(([kind, words]) =>
            el(
              "span",
              el(
                "svg.swatch.span",
                { class: kind === "planned" && kind, "aria-hidden": "true" },
                el("rect", {
                  class: kind === "planned" ? "total" : kind,
                  width: "100%",
                  height: "100%",
                }),
              ),
              words,
            ),
          ),
        "Click a mark or an outage to zoom in.",
      ),
    ];
  });
}

/** @param {{ report: import("../base/answer.js").Asked<Answers["outages"]>, outages: OutageItem[] }} props */
function Outages({ report, outages }) {
  return answered(report, () => h(OutageTable, { outages }));
}

/** @param {Found & { from: number }} props */
function List({ asked, events, from }) {
  return answered(asked, ({ events: kept }) => [
    eventList(events),
    kept.length >= ALL &&
      Date.parse(kept[0].at) > from &&
      nothing(`The cluster keeps only the latest ${ALL} events.`),
  ]);
}

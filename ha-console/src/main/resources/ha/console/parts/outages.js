// Services that are down now, and past outages.

import { el, table } from "../base/dom.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { age, duration, moment, precise } from "../base/time.js";
import { nothing } from "./panel.js";
import { sign, state } from "./signs.js";

/** A longer list would push the problems and their fixes off the screen. */
const MAX_DOWN = 6;

/** @param {{ down: DownService[] }} props */
export function DownServices({ down }) {
  if (!down.length) return null;
  const shown = down
    .toSorted((a, b) => Number(b.needsAction) - Number(a.needsAction))
    .slice(0, MAX_DOWN);
  return el(
    "ul.problems.down",
    { "aria-label": "Services down" },
    shown.map(({ service, since, node, needsAction, frozen, unreachable }) =>
      el(
        "li",
        sign(needsAction ? "bad" : "busy"),
        el(
          "div.what",
          el(
            "strong",
            resourceLink(service),
            since ? [` has been ${frozen ? "frozen" : "down"} for `, age(since)] : " is down",
          ),
          el("span", needsAction ? "An administrator must act" : "Automatic recovery in progress"),
          node &&
            el(
              "span.faint",
              frozen ? "cannot write on " : unreachable ? "no uplink on " : "last ran on ",
              nodeLink(node),
            ),
        ),
      ),
    ),
    down.length > MAX_DOWN && el("li", sign("bad"), `and ${down.length - MAX_DOWN} more`),
  );
}

/** The phases that took any time, in order. @param {OutageItem} item */
export const phasesOf = ({ phases }) =>
  /** @type {const} */ (["detection", "fencing", "start"])
    .map((name) => ({ name, ms: duration(phases[name]) }))
    .filter(({ ms }) => ms > 0);

/** Empty unless a node was lost or fenced. @param {OutageItem} item */
export const phasesText = (item) =>
  phasesOf(item).some(({ name }) => name !== "start")
    ? phasesOf(item)
        .map(({ name, ms }) => `${name} ${precise(ms)}`)
        .join(", ")
    : "";

/** @param {{ outages: OutageItem[] }} props */
export function OutageTable({ outages }) {
  if (!outages.length) return nothing("No outages in this period.");
  return table(
    ["Service", "Start", "Duration", "Cause", "Result"],
    outages.toReversed().map((item) => {
      const { service, began, ended, resumedOn } = item.outage;
      return [
        resourceLink(service),
        moment(began),
        el(
          "div",
          ended ? precise(duration(item.duration)) : age(began),
          el("span.aside", phasesText(item)),
        ),
        item.why,
        state(
          ended
            ? resumedOn
              ? { sign: "ok", words: `resumed on ${resumedOn}` }
              : {
                  sign: "off",
                  words:
                    item.outage.cause === "WRITES_FROZEN"
                      ? "not seen to resume"
                      : "stopped or removed",
                }
            : { sign: item.planned ? "busy" : "bad", words: "still down" },
        ),
      ];
    }),
  );
}

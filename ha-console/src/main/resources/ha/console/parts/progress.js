// What becomes of a command that was given.

import { get } from "../base/api.js";
import { capital, el, useEffect, useLayoutEffect, useRef, useState } from "../base/dom.js";
import { allResources, clusterLook, nameOf, nodeLook, resourceLook } from "../base/looks.js";
import { clock, HOUR_MS, now, pause } from "../base/time.js";
import { closeButton } from "./modal.js";
import { refused } from "./panel.js";
import { sign, signed, state } from "./signs.js";

/** @type {Record<ProgressLine["kind"], Sign>} */
const SIGNS = { NOTE: "off", BEGAN: "next", DONE: "ok", FAILED: "bad" };

/** @typedef {Answers["orders"] & { failedMigrations: () => Promise<OutageItem[]> }} Accepted */
/** @typedef {{ events: ProgressLine[], settled?: boolean, failed?: OutageItem[], refusal?: Error }} Seen */

/** The VM keeps running during these outages. */
const WHILE_RUNNING = ["WRITES_FROZEN", "UPLINK_LOST"];

/**
 * Call this before the command is sent. The returned function finds the new outages of the
 * resources that were to migrate live. It compares two reports, because clocks may differ.
 * @param {PlanSummary["steps"]} steps
 * @returns {Promise<Accepted["failedMigrations"]>}
 */
export async function expectMigrations(steps) {
  const names = steps.filter((step) => step.action === "migrate").map((step) => step.subject);
  const since = new Date(now() - HOUR_MS).toISOString();
  const query = async () =>
    (await get("outages", { since })).outages.filter(
      ({ outage }) => names.includes(outage.service) && !WHILE_RUNNING.includes(outage.cause),
    );
  const key = (/** @type {OutageItem} */ { outage }) => `${outage.service} ${outage.began}`;
  const earlier = names.length ? (await query().catch(() => undefined))?.map(key) : undefined;
  return async () => (earlier ? (await query()).filter((one) => !earlier.includes(key(one))) : []);
}

/** A recovery can consist of several outages. The first one has the cause. @param {OutageItem[]} items */
function failedMigration(items) {
  const { service, resumedOn } = items[items.length - 1].outage;
  const result = resumedOn ? `was restarted on ${resumedOn}` : "went down";
  const text = `${service} ${result} instead of being migrated live: ${items[0].why}`;
  return el("p", signed("bad", text));
}

/** Follows the cluster from a cursor until it has settled. @param {Accepted} accepted */
function useProgress({ cursor, failedMigrations }) {
  const [seen, setSeen] = useState(/** @type {Seen} */ ({ events: [] }));
  useEffect(() => {
    let wanted = true;
    (async () => {
      for (let since = cursor; wanted; await pause(200)) {
        try {
          const page = await get("progress", { since, patience: "PT2S" });
          const { settled } = page;
          const failed = settled ? await failedMigrations() : [];
          setSeen(({ events }) => ({ events: [...events, ...page.events], settled, failed }));
          since = page.cursor;
          if (settled) return;
        } catch (refusal) {
          setSeen(({ events }) => ({ events, refusal: /** @type {Error} */ (refusal) }));
          await pause(1000);
        }
      }
    })();
    return () => (wanted = false);
  }, [cursor]);
  return seen;
}

/** @param {{ accepted: Accepted, command: Command, status: ClusterStatus }} props */
export function Progress({ accepted, command, status }) {
  const { events, settled, failed = [], refusal } = useProgress(accepted);
  const ref = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => ref.current?.focus(), []);
  return [
    el("p", { ref, tabIndex: -1 }, "Accepted: ", accepted.text),
    events.length > 0 &&
      el(
        "div.preview",
        { tabIndex: 0, role: "group", "aria-label": "Progress" },
        el(
          "ol.events",
          events.map((e) =>
            el(
              "li",
              el("time", clock(e.at)),
              sign(SIGNS[e.kind]),
              el("span", e.text, el("span.faint", e.detail && ` · ${e.detail}`)),
            ),
          ),
        ),
      ),
    refusal && refused(refusal),
    el(
      "div.outcome",
      { role: "status" },
      settled
        ? outcome(command, status, failed)
        : signed("busy", "In progress. The cluster continues if you close this dialog."),
    ),
    el("div.buttons", closeButton("Close")),
  ];
}

/**
 * Shows the resulting state, because a finished command may have failed.
 * @param {Command} command @param {ClusterStatus} status @param {OutageItem[]} failed
 */
function outcome({ order }, status, failed) {
  const resource = allResources(status).find(
    (r) => r.id === order.resource || nameOf(r) === order.resource,
  );
  const node = status.nodes.find((n) => n.name === order.node);
  return [
    el("h3", "All actions have finished"),
    [...Map.groupBy(failed, (item) => item.outage.service).values()].map(failedMigration),
    resource && el("p", `${nameOf(resource)}: `, state(resourceLook(resource))),
    node && el("p", `${node.name}: `, state(nodeLook(node, status))),
    el("p", `${status.cluster}: `, state(clusterLook(status))),
    status.problems
      .filter((p) => p.severity === "ERROR")
      .slice(0, 5)
      .map((p) => el("p", signed("bad", capital(p.text)))),
  ];
}

// What becomes of a command that was given.

import { get, post } from "../base/api.js";
import { capital, el, useEffect, useLayoutEffect, useRef, useState } from "../base/dom.js";
import { allResources, clusterLook, nameOf, nodeLook, resourceLook } from "../base/looks.js";
import { clock, pause } from "../base/time.js";
import { closeButton } from "./modal.js";
import { refused } from "./panel.js";
import { sign, signed, state } from "./signs.js";

/** @type {Record<ProgressLine["kind"], Sign>} */
const SIGNS = { NOTE: "off", BEGAN: "next", DONE: "ok", FAILED: "bad" };

/** @typedef {Answers["orders"] & { failedMigrations: () => Promise<string[]> }} Accepted */
/** @typedef {{ events: ProgressLine[], settled?: boolean, failed?: string[], refusal?: Error }} Seen */

/**
 * Call this before the command is sent. The returned function asks which of its live migrations
 * have ended in a restart.
 * @param {PlanSummary["steps"]} steps
 * @returns {Promise<Accepted["failedMigrations"]>}
 */
export async function expectMigrations(steps) {
  const resources = steps.filter((step) => step.action === "migrate").map((step) => step.subject);
  if (!resources.length) return async () => [];
  const before = await post("migrations/check", { resources }).catch(() => undefined);
  return async () =>
    before
      ? (await post("migrations/check", before.baseline)).interruptions
      : ["The leader cannot report whether the migration was live. Check the timeline."];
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
 * @param {Command} command @param {ClusterStatus} status @param {string[]} failed
 */
function outcome({ order }, status, failed) {
  const resource = allResources(status).find(
    (r) => r.id === order.resource || nameOf(r) === order.resource,
  );
  const node = status.nodes.find((n) => n.name === order.node);
  return [
    el("h3", "All actions have finished"),
    failed.map((text) => el("p", signed("bad", text))),
    resource && el("p", `${nameOf(resource)}: `, state(resourceLook(resource))),
    node && el("p", `${node.name}: `, state(nodeLook(node, status))),
    el("p", `${status.cluster}: `, state(clusterLook(status))),
    status.problems
      .filter((p) => p.severity === "ERROR")
      .slice(0, 5)
      .map((p) => el("p", signed("bad", capital(p.text)))),
  ];
}

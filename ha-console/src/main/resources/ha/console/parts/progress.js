// What becomes of a command that was given.

import { get } from "../base/api.js";
import { capital, el, useEffect, useLayoutEffect, useRef, useState } from "../base/dom.js";
import { allResources, clusterLook, nameOf, nodeLook, resourceLook } from "../base/looks.js";
import { clock, pause } from "../base/time.js";
import { closeButton } from "./modal.js";
import { refused } from "./panel.js";
import { sign, signed, state } from "./signs.js";

/** @type {Record<ProgressLine["kind"], Sign>} */
const SIGNS = { NOTE: "off", BEGAN: "next", DONE: "ok", FAILED: "bad" };

/** Follows the cluster from a cursor until it has settled. @param {string} cursor */
function useProgress(cursor) {
  const [seen, setSeen] = useState(
    /** @type {{ events: ProgressLine[], settled?: boolean, refusal?: Error }} */ ({ events: [] }),
  );
  useEffect(() => {
    let wanted = true;
    (async () => {
      for (let since = cursor; wanted; await pause(200)) {
        try {
          const page = await get("progress", { since, patience: "PT2S" });
          setSeen(({ events }) => ({ events: [...events, ...page.events], settled: page.settled }));
          since = page.cursor;
          if (page.settled) return;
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

/** @param {{ accepted: Answers["orders"], command: Command, status: ClusterStatus }} props */
export function Progress({ accepted, command, status }) {
  const { events, settled, refusal } = useProgress(accepted.cursor);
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
        ? outcome(command, status)
        : signed("busy", "In progress. The cluster continues if you close this dialog."),
    ),
    el("div.buttons", closeButton("Close")),
  ];
}

/** That all is done does not say that it went well, so this tells how things are. @param {Command} command @param {ClusterStatus} status */
function outcome({ order }, status) {
  const resource = allResources(status).find(
    (r) => r.id === order.resource || nameOf(r) === order.resource,
  );
  const node = status.nodes.find((n) => n.name === order.node);
  return [
    el("h3", "All actions have finished"),
    resource && el("p", `${nameOf(resource)}: `, state(resourceLook(resource))),
    node && el("p", `${node.name}: `, state(nodeLook(node, status))),
    el("p", `${status.cluster}: `, state(clusterLook(status))),
    status.problems
      .filter((p) => p.severity === "ERROR")
      .slice(0, 5)
      .map((p) => el("p", signed("bad", capital(p.text)))),
  ];
}

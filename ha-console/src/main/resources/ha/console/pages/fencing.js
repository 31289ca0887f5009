// Could each node be fenced right now, and how did it go when one was.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { fenceTest } from "../base/commands.js";
import { el, table } from "../base/dom.js";
import { nodeLink } from "../base/route.js";
import { moment } from "../base/time.js";
import { FenceChecks } from "../parts/fence-checks.js";
import { offer } from "../parts/offer.js";
import { answered, heading, nothing, panel } from "../parts/panel.js";
import { state } from "../parts/signs.js";

/** @type {Record<FenceRecord["outcome"], Look>} */
const OUTCOMES = {
  UNDER_WAY: { sign: "busy", words: "in progress" },
  CONFIRMED: { sign: "ok", words: "confirmed off" },
  FAILED: { sign: "bad", words: "failed" },
};

/** @param {{ status: ClusterStatus }} props */
export function Fencing({ status }) {
  const names = status.nodes
    .map((node) => node.name)
    .filter((name) => !status.witnesses.includes(name));
  return [
    heading(
      "Fencing",
      "The resources of a lost node fail over only after the node is confirmed off.",
    ),
    el(
      "div.cards",
      names.map((name) => panel(nodeLink(name), FenceChecks, { name }, offer(fenceTest(name)))),
    ),
    panel("Fence history", Past, {}),
  ];
}

function Past() {
  return answered(
    useAnswer(() => get("fence-history")),
    ({ fencings }) =>
      fencings.length
        ? table(
            ["Time", "Node", "Result", "Attempts", "Reason", "Requested by"],
            fencings.map((f) => [
              moment(f.ordered),
              nodeLink(f.node),
              el(
                "div",
                state(
                  f.outcomeUnknown
                    ? { sign: "doubtful", words: "outcome unknown" }
                    : OUTCOMES[f.outcome],
                ),
                el("span.aside", f.detail),
              ),
              String(f.attempts),
              f.reason,
              f.author,
            ]),
          )
        : nothing("No node has been fenced."),
  );
}

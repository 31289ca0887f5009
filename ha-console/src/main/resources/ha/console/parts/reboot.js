// May this node be switched off now? Yes or no, and what that rests on.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { standby, unstandby } from "../base/commands.js";
import { counted, el, some, spoken } from "../base/dom.js";
import { silentSince } from "../base/live.js";
import { allResources, nameOf } from "../base/looks.js";
import { offer } from "./offer.js";
import { answered, nothing } from "./panel.js";
import { signed } from "./signs.js";

/** @type {(met: boolean, yes: string, no: string) => { met: boolean, text: string }} */
const condition = (met, yes, no) => ({ met, text: met ? yes : no });

/** What no standby can mend. @param {string} name @param {ClusterStatus} status @param {WhatIf} whatIf @param {Volume[]} volumes */
function conditions(name, status, whatIf, volumes) {
  const only = volumes.filter(
    (v) => v.nodes.includes(name) && v.current.every((node) => node === name),
  );
  const handsOff =
    status.maintenance || status.nodes.some((node) => node.name === name && node.maintenance);
  return [
    condition(
      whatIf.quorum,
      "The others keep quorum without it",
      "The others would have no quorum without it",
    ),

    ...(volumes.length
      ? [
          condition(
            !only.length,
            "Every replicated volume is whole on another node",
            `No other node has all the data of ${some(only.map((v) => v.resource))}`,
          ),
        ]
      : []),
    ...(handsOff ? [{ met: false, text: "Maintenance: nothing would be moved or recovered" }] : []),
  ];
}

/** @param {{ node: NodeStatus, status: ClusterStatus, whatIf: import("../base/answer.js").Asked<WhatIf | null> }} props */
export function MayReboot({ node, status, whatIf }) {
  const volumes = useAnswer(() => get("volumes"));
  const here = allResources(status)
    .filter((r) => r.instances.some((i) => i.node === node.name))
    .map(nameOf);
  const witness = status.witnesses.includes(node.name);
  const action = el(
    "div.tools",
    !witness && offer(node.standby ? unstandby(node.name) : standby(node.name)),
  );
  if (silentSince.value) return nothing("Nobody can say without news from the cluster.");
  if (node.standing !== "MEMBER")
    return [nothing(`${node.name} takes no part at this moment.`), node.standby && action];
  return answered(
    whatIf,
    (ifLost) =>
      ifLost &&
      answered(volumes, ({ volumes }) => {
        const hard = conditions(node.name, status, ifLost, volumes);
        const down = ifLost.resources
          .filter((fate) => fate.outcome === "DOWN")
          .map((fate) => fate.name);
        const soon = [
          condition(
            !down.length,
            "Nothing would stay down without it",
            `If it went now, ${some(down)} would stay down`,
          ),
          condition(
            !here.length,
            "Nothing runs there",
            `${counted(here.length, "resource")} still there: ${some(here)}`,
          ),
          condition(
            node.standby || witness,
            "Nothing will be started there",
            "It is not in standby",
          ),
          condition(
            status.settled,
            "The cluster has nothing under way",
            "The cluster is still at work",
          ),
        ];
        return [
          el(
            "p.answer-line",
            { role: "status" },
            hard.some((c) => !c.met)
              ? signed("bad", "No.")
              : soon.every((c) => c.met)
                ? signed("ok", `Yes, ${node.name} may be switched off now.`)
                : node.standby || witness
                  ? signed("busy", "Not yet: wait for the cluster.")
                  : signed("doubtful", "Not yet: take it out first."),
          ),
          el(
            "ul.plain",
            hard.map((c) => item(c, "bad")),
            soon.map((c) => item(c, "off")),
          ),
          action,
        ];
      }),
  );
}

/** @param {{ met: boolean, text: string }} condition @param {Sign} unmet */
const item = ({ met, text }, unmet) =>
  el("li", signed(met ? "ok" : unmet, spoken(met ? "Met: " : "Not met: "), text));

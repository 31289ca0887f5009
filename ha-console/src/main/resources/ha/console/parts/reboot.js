// May this node be switched off now? Yes or no, and what that rests on.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { standby, unstandby } from "../base/commands.js";
import { counted, el, some, spoken } from "../base/dom.js";
import { silentSince } from "../base/live.js";
import { allResources, nameOf } from "../base/looks.js";
import { isActive, jobInterval, jobTitle } from "./jobs.js";
import { offer } from "./offer.js";
import { answered, nothing } from "./panel.js";
import { signed } from "./signs.js";

/** @type {(met: boolean, yes: string, no: string) => { met: boolean, text: string }} */
const condition = (met, yes, no) => ({ met, text: met ? yes : no });

/** A standby keeps these replicas, and a reboot stops them cleanly. @param {string} agent @param {string} state */
const onlyReplicates = (agent, state) => /(^|:)drbd$/.test(agent) && state === "UNPROMOTED";

/** @param {Job} job @param {string} node */
const uses = ({ plan }, node) =>
  plan.steps.some(({ nodes }) => nodes.includes(node)) ||
  plan.volumes.some(({ replicas }) => replicas.some((replica) => replica.node === node));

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
      "The other nodes keep quorum without this node",
      "The other nodes would lose quorum without this node",
    ),

    ...(volumes.length
      ? [
          condition(
            !only.length,
            "Every replicated volume is in sync on another node",
            `No other node has an up-to-date replica of ${some(only.map((v) => v.resource))}`,
          ),
        ]
      : []),
    ...(handsOff
      ? [{ met: false, text: "Maintenance mode is on, so no resource would be moved or recovered" }]
      : []),
  ];
}

/** The leader's verdict on the VMs that a reboot would move. @param {string} name @param {ClusterStatus} status */
function migrationRisks(name, { protection }) {
  const vms = protection?.vms.filter(({ node }) => node === name) ?? [];
  return [
    ["NO", "cannot migrate live"],
    ["NOT_VERIFIED", "may not be able to migrate live"],
  ].flatMap(([result, words]) => {
    const names = vms
      .filter(({ answers }) =>
        answers.some((a) => a.question === "MIGRATION" && a.result === result),
      )
      .map(({ vm }) => vm);
    return names.length ? [{ met: false, text: `${some(names)} ${words}` }] : [];
  });
}

/** @param {{ node: NodeStatus, status: ClusterStatus, whatIf: import("../base/answer.js").Asked<WhatIf | null> }} props */
export function MayReboot({ node, status, whatIf }) {
  const volumes = useAnswer(
    () => Promise.all([get("volumes"), get("jobs")]),
    "",
    ([, { jobs }]) => jobInterval(jobs),
  );
  const here = allResources(status)
    .filter((r) =>
      r.instances.some((i) => i.node === node.name && !onlyReplicates(r.agent, i.state)),
    )
    .map(nameOf);
  const allManaged = allResources(status).every((resource) => resource.managed);
  const witness = status.witnesses.includes(node.name);
  const action = el(
    "div.tools",
    !witness && offer(node.standby ? unstandby(node.name) : standby(node.name)),
  );
  if (silentSince.value) return nothing("Unknown, because the console is disconnected.");
  if (node.standing !== "MEMBER")
    return [nothing(`${node.name} is not an active cluster member.`), node.standby && action];
  return answered(
    whatIf,
    (ifLost) =>
      ifLost &&
      answered(volumes, ([{ volumes }, { jobs }]) => {
        const busy = jobs.filter((job) => isActive(job) && uses(job, node.name));
        const hard = conditions(node.name, status, ifLost, volumes);
        const down = ifLost.resources
          .filter((fate) => fate.outcome === "DOWN")
          .map((fate) => fate.name);
        const risks = migrationRisks(node.name, status);
        const soon = [
          ...risks,
          condition(
            !down.length,
            "All resources can run without this node",
            `Without this node, ${some(down)} would stay down`,
          ),
          condition(
            !here.length,
            "No services run on this node",
            `${counted(here.length, "resource")} still running on this node: ${some(here)}`,
          ),
          condition(
            node.standby || witness,
            "No resources will start on this node",
            "The node is not in standby",
          ),
          condition(
            status.settled,
            "No cluster actions are in progress",
            "Cluster actions are still in progress",
          ),
          condition(
            !busy.length,
            "No job needs this node",
            `Still running: ${some(busy.map(jobTitle))}`,
          ),
        ];
        return [
          el(
            "p.answer-line",
            { role: "status" },
            hard.some((c) => !c.met)
              ? signed("bad", "Do not reboot this node.")
              : soon.every((c) => c.met)
                ? signed("ok", `You can reboot or power off ${node.name} now.`)
                : busy.length
                  ? signed("busy", `Wait until job ${busy[0].id} has finished.`)
                  : node.standby || witness
                    ? signed("busy", "Wait until the cluster has finished.")
                    : withoutStandby(!down.length && !risks.length && status.settled && allManaged),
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

/** @param {boolean} safe */
const withoutStandby = (safe) =>
  safe
    ? signed(
        "next",
        "A clean reboot is safe.",
        el(
          "span.aside",
          "It moves or stops this node's resources. Put the node in standby first if you want to check the result.",
        ),
      )
    : signed("doubtful", "Put the node in standby first.");

/** @param {{ met: boolean, text: string }} condition @param {Sign} unmet */
const item = ({ met, text }, unmet) =>
  el("li", signed(met ? "ok" : unmet, spoken(met ? "Met: " : "Not met: "), text));

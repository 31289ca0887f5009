// One node: may it be rebooted, what if it dies, why is it as it is.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { confirmOff, fence, fenceTest, maintenance, standby, unstandby } from "../base/commands.js";
import { counted, el, h } from "../base/dom.js";
import { may } from "../base/live.js";
import { allVms, nodeLook } from "../base/looks.js";
import { age, ago } from "../base/time.js";
import { AlertRecipients } from "../parts/alert-recipients.js";
import { alertTestButton } from "../parts/alert-test.js";
import { LoadHistory } from "../parts/charts.js";
import { Lately } from "../parts/events.js";
import { Explanation } from "../parts/explanation.js";
import { FenceChecks } from "../parts/fence-checks.js";
import { Hardware } from "../parts/hardware.js";
import { JobDialog } from "../parts/job-dialog.js";
import { NodeLoad } from "../parts/node-load.js";
import { offer } from "../parts/offer.js";
import { OverrideList, overridesOf } from "../parts/overrides.js";
import { answered, heading, panel } from "../parts/panel.js";
import { Patch } from "../parts/patch.js";
import { Problems } from "../parts/problems.js";
import { MayReboot } from "../parts/reboot.js";
import { signed, state } from "../parts/signs.js";
import { gauges, useUsage } from "../parts/usage.js";
import { fates, useWhatIf, verdict } from "../parts/what-if.js";

/** @type {Record<NodeStatus["links"][0]["state"], Sign>} */
const LINKS = { UP: "ok", DOWN: "bad", UNKNOWN: "off" };

/** @param {{ status: ClusterStatus, name: string }} props */
export function NodePage({ status, name }) {
  const node = status.nodes.find((n) => n.name === name);
  const member = node?.standing === "MEMBER";
  const whatIf = useWhatIf(member ? [name] : []);
  if (!node) return heading(name, "This node does not exist.");
  const holds = !status.witnesses.includes(name);
  const problems = status.problems.filter((p) => p.node === name);
  const overrides = overridesOf(status, "node", [name]);
  return [
    heading(
      name,
      [
        state(nodeLook(node, status)),
        node.since && [member ? " · in the cluster for " : " for ", age(node.since)],
        node.detail && ` · ${node.detail}`,
      ],
      holds && [
        offer(node.standby ? unstandby(name) : standby(name)),
        offer(maintenance(!node.maintenance, { node: name })),
        offer((node.standing === "LOST" || node.keeps.length > 0) && confirmOff(name)),
        offer(fence(name)),
      ],
    ),
    h(JobDialog, {}),
    problems.length > 0 && panel("Problems", Problems, { problems }),
    member && holds && allVms(status).length > 0 && panel("Load", ServerLoad, { name }),
    el(
      "div.columns.even",
      el(
        "div.stack",
        panel("Reboot check", MayReboot, { node, status, whatIf }),
        holds && panel("Updates", Patch, { name }),
        overrides.length > 0 && panel("Active overrides", OverrideList, { overrides }),
        member && panel("If this node fails", IfItDies, { whatIf }),
        panel("Resource placement", Explanation, { name, ofNode: true }),
        node.hardware && panel("Hardware", Hardware, { hardware: node.hardware }),
      ),
      el(
        "div.stack",
        holds && panel("Fencing", FenceChecks, { name }, offer(fenceTest(name))),
        panel("Host", Host, { node, status }),
        member && may("OPERATOR") && panel("Load and log", NodeLoad, { name }),
        member && panel("Alert recipients", AlertRecipients, { name }, alertTestButton()),
        panel("Recent events", Lately, { node: name }),
      ),
    ),
  ];
}

/** @param {{ name: string }} props */
function ServerLoad({ name }) {
  const server = useUsage()?.servers.find(({ node }) => node === name);
  return [el("div.cards", server && gauges(server)), h(LoadHistory, { node: name })];
}

/** @param {{ whatIf: ReturnType<typeof useWhatIf> }} props */
function IfItDies({ whatIf }) {
  return answered(
    whatIf,
    (answer) => answer && [el("p", el("strong", verdict(answer))), fates(answer)],
  );
}

/** @param {{ node: NodeStatus, status: ClusterStatus }} props */
function Host({ node, status }) {
  const attributes = Object.entries(node.attributes ?? {});
  const links = node.links.map(({ address, state, lostPercent }) =>
    el(
      "div",
      signed(
        lostPercent ? "doubtful" : LINKS[state],
        `${address} ${state.toLowerCase()}`,
        lostPercent && `, ${lostPercent}% packet loss`,
      ),
    ),
  );
  return el(
    "dl.facts",
    links.length > 0 && [
      el("dt", "Links"),
      el("dd", links, el("span.aside", `as seen from ${status.answeredBy}`)),
    ],
    node.version && [
      el("dt", "Version"),
      el("dd", node.version, node.installed && `; ${node.installed} is installed`),
    ],
    attributes.length > 0 && [
      el("dt", "Attributes"),
      el(
        "dd",
        el(
          "details",
          el("summary", counted(attributes.length, "attribute")),
          attributes.map(([name, value]) => el("div", el("code", `${name}=${value}`))),
        ),
      ),
    ],
    el("dt", "Last shutdown"),
    el("dd", h(LastEnd, { name: node.name })),
  );
}

/** @param {{ name: string }} props */
function LastEnd({ name }) {
  return answered(
    useAnswer(() => get("why-rebooted", { node: name }), name),
    ({ verdict, at }) => [verdict, at && el("span.aside", ago(at))],
  );
}

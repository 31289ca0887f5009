// The first page: is all well, what runs where, and what would happen if a node died.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { capital, counted, el, h, useState } from "../base/dom.js";
import { silentSince } from "../base/live.js";
import {
  allResources,
  allVms,
  clusterLook,
  downServices,
  nameOf,
  nextSteps,
  nodesOf,
  notableOverrides,
  resourceLook,
  withParts,
} from "../base/looks.js";
import { lastVisit } from "../base/preferences.js";
import { address } from "../base/route.js";
import { ago, HOUR_MS, now } from "../base/time.js";
import { eventList, isByPerson, isFailure, isInternal, volumeOutages } from "../parts/events.js";
import { JobDialog } from "../parts/job-dialog.js";
import { NodeMap } from "../parts/map.js";
import { NextSteps } from "../parts/next-steps.js";
import { DownServices } from "../parts/outages.js";
import { OverrideList } from "../parts/overrides.js";
import { Alone, answered, choice, nothing, panel, search } from "../parts/panel.js";
import { Problems } from "../parts/problems.js";
import { Protection } from "../parts/protection.js";
import { sign, signed } from "../parts/signs.js";
import { room, Servers, useUsage } from "../parts/usage.js";
import { busiest, replicationSummary, runningText, VmList } from "../parts/vm-list.js";
import { useWhatIf, verdict } from "../parts/what-if.js";

/** @type {Record<string, Sign>} */
const FAILOVER = { READY: "ok", UNKNOWN: "off", AT_RISK: "doubtful" };

/** @param {{ status: ClusterStatus }} props */
export function Overview({ status }) {
  const page = nextSteps(status).length
    ? SetupOverview
    : allVms(status).length
      ? VmOverview
      : ResourceOverview;
  return [h(page, { status }), h(JobDialog, {})];
}

/** @param {{ status: ClusterStatus }} props */
const SetupOverview = ({ status }) => [
  h(Alone, {}, h(Verdict, { status })),
  panel("Next steps", NextSteps, { steps: nextSteps(status) }),
  panel("Servers", Servers, { status, usage: useUsage() }),
  el("div.cards", sidePanels(status.overrides).slice(status.overrides.length ? 0 : 1)),
];

/** @param {ClusterStatus["overrides"]} overrides */
const sidePanels = (overrides) => [
  panel(
    "Active overrides",
    OverrideList,
    { overrides },
    el("a", { href: address("orders") }, "All overrides"),
  ),
  panel("Recent events", Recent, {}, el("a", { href: address("timeline") }, "Timeline")),
];

/** @param {ClusterStatus} status */
const protectionPanel = ({ protection, problems }) =>
  protection &&
  protection.vms.length + protection.advice.length > 0 &&
  panel("Protection", Protection, { protection, problems });

/** @param {{ status: ClusterStatus }} props */
const ResourceOverview = ({ status }) => [
  h(Alone, {}, h(Verdict, { status })),
  el(
    "div.columns",
    { class: status.nodes.length > 5 && "stacked" },
    panel("Resources", Placement, { status }),
    el("div.stack", sidePanels(status.overrides)),
  ),
  protectionPanel(status),
];

/** @param {{ status: ClusterStatus }} props */
function VmOverview({ status }) {
  const usage = useUsage();
  const [all, setAll] = useState(false);
  const vms = allVms(status);
  const folded = vms.flatMap(({ id, vm }) => [id, ...(vm?.ownResources ?? [])]);
  const resources = status.resources.filter(({ id }) => all || !folded.includes(id));
  const overrides = notableOverrides(status);
  return [
    h(
      Alone,
      {},
      h(
        Verdict,
        { status },
        el(
          "div.answers",
          replicationSummary(vms),
          usage && [busiest(vms, usage), room(status, usage)],
        ),
      ),
    ),
    protectionPanel(status),
    panel("Servers", Servers, { status, usage }),
    panel(
      "VMs",
      VmList,
      { status, usage },
      el("button", { "aria-pressed": all, onClick: () => setAll(!all) }, "Show all resources"),
    ),
    resources.length > 0 &&
      panel(all ? "All resources" : "Other resources", Placement, {
        status: { ...status, resources },
      }),
    el("div.cards", sidePanels(overrides).slice(overrides.length ? 0 : 1)),
  ];
}

/** @param {{ status: ClusterStatus, children?: Content }} props */
function Verdict({ status, children }) {
  const vms = allVms(status);
  const look = clusterLook(status);
  const down = downServices(status);
  const members = status.nodes.filter((node) => node.standing === "MEMBER").length;
  const wanted = allResources(status).filter(
    (r) => !r.children.length && r.targetRole !== "STOPPED",
  );
  const running = wanted.filter((r) =>
    r.instances.some((i) => ["STARTED", "UNPROMOTED", "PROMOTED"].includes(i.state)),
  );
  const resources = status.resources.length
    ? `${running.length} of ${counted(wanted.length, "resource")} running`
    : "no VMs or other resources yet";
  const counts = `${members} of ${counted(status.nodes.length, "node")} online · ${vms.length ? runningText(vms) : resources}`;
  return el(
    `div.verdict.is-${look.sign}`,
    el(
      "header",
      el("span.emblem", sign(silentSince.value ? "off" : look.sign)),
      el(
        "div",
        el("h1", { tabIndex: -1 }, silentSince.value && "Last known: ", look.words),
        el(
          "p",
          !status.quorum.held && down.length > 0 && "No quorum · ",
          status.revision ? counts : "No configuration yet. Run hactl apply FILE.",
        ),
        status.failover &&
          status.resources.length > 0 &&
          el("p", signed(FAILOVER[status.failover.verdict], capital(status.failover.summary))),
      ),
    ),
    children,
    h(DownServices, { down }),
    h(Problems, { problems: status.problems }),
  );
}

/** @param {{ status: ClusterStatus }} props */
function Placement({ status }) {
  const [lost, setLost] = useState(/** @type {string[]} */ ([]));
  const [text, setText] = useState("");
  const [shown, setShown] = useState("all");
  const asked = useWhatIf(lost);
  const toggle = (/** @type {string} */ node) =>
    setLost(lost.includes(node) ? lost.filter((n) => n !== node) : [...lost, node]);
  const changing = new Set(
    asked.answer?.resources.filter((fate) => fate.outcome !== "STAYS").map((fate) => fate.name),
  );
  const resources = status.resources.filter((top) => {
    const parts = withParts(top);
    const names = [...parts.flatMap((r) => [r.id, r.agent]), ...nodesOf(top)];
    const remarkable = () =>
      resourceLook(top).sign !== "well" ||
      parts.some((r) => r.failures.length || changing.has(nameOf(r)));
    return (
      names.some((name) => name.toLowerCase().includes(text.toLowerCase())) &&
      (shown === "all" || remarkable())
    );
  });
  return [
    el(
      "div.tools",
      search("Find resource, agent, node", text, setText),
      choice("Resources shown", ["all", "need attention"], shown, setShown),
    ),
    el(
      "div",
      { role: "status" },
      lost.length > 0 &&
        el(
          "div.imagined",
          el(
            "div",
            el("strong", "Simulation only. No changes are made."),
            answered(asked, (whatIf) => whatIf && el("p", verdict(whatIf))),
          ),
          el("button", { onClick: () => setLost([]) }, "End simulation"),
        ),
    ),
    h(NodeMap, { status, resources, lost, whatIf: asked.answer ?? undefined, toggle }),
    !resources.length &&
      nothing(
        status.resources.length
          ? "No resource matches the filter."
          : [
              "No resources are configured. ",
              el("a", { href: address("vms") }, "Create a VM"),
              " or add a resource to the configuration.",
            ],
      ),
  ];
}

function Recent() {
  const visit = lastVisit.use();
  const isVolumeOutage = volumeOutages();
  const asked = useAnswer(
    () =>
      get("history", { since: new Date(visit ?? now() - 24 * HOUR_MS).toISOString(), limit: 1000 }),
    String(visit),
  );
  return answered(asked, ({ events }) => [
    el("p.faint", visit ? ["Since your last visit, ", ago(visit)] : "In the last 24 hours"),
    events.some(isFailure) &&
      el("p", el("strong", signed("bad", counted(events.filter(isFailure).length, "failure")))),
    eventList(
      events
        .filter(
          (event) =>
            !isInternal(event) &&
            !isVolumeOutage(event) &&
            (event.gravity !== "ROUTINE" || isByPerson(event)),
        )
        .slice(-6),
    ),
  ]);
}

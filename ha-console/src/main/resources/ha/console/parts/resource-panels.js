// The parts that the pages of all resources have, including those of VMs.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { cleanup, shellLine } from "../base/commands.js";
import { el, joined } from "../base/dom.js";
import {
  allResources,
  baseOf,
  nameOf,
  namesIn,
  nodesOf,
  resourceLook,
  withParts,
} from "../base/looks.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { ago, ahead } from "../base/time.js";
import { Sentences } from "../pages/dependencies.js";
import { Lately } from "./events.js";
import { Explanation } from "./explanation.js";
import { line, offer } from "./offer.js";
import { OverrideList, overridesOf } from "./overrides.js";
import { panel } from "./panel.js";
import { Problems } from "./problems.js";
import { signed, state } from "./signs.js";

/** @param {ClusterStatus} status @param {ResourceStatus} resource */
const parentOf = (status, resource) =>
  allResources(status).find((r) => r.children.includes(resource));

/** @param {ResourceStatus} resource */
export const isMovable = (resource) =>
  nodesOf(resource).length > 0 && resource.managed && resource.kind !== "CLONE";

/** The line below the page's title. @param {ClusterStatus} status @param {ResourceStatus} resource */
export function resourceFacts(status, resource) {
  const parent = parentOf(status, resource);
  const facts = [
    state(resourceLook(resource)),
    resource.agent && `agent ${resource.agent}`,
    parent && ["part of ", resourceLink(parent.id)],
    resource.children.length > 0 && [
      "contains ",
      joined(
        resource.children.map((r) => resourceLink(r.id)),
        ", ",
      ),
    ],
    !resource.managed && "maintenance mode",
  ];
  return joined(facts.filter(Boolean), " · ");
}

/** @param {ClusterStatus} status @param {ResourceStatus} resource */
export function resourceProblems(status, resource) {
  const names = namesIn(resource);
  const problems = status.problems.filter((p) => names.includes(baseOf(p.resource ?? "")));
  return problems.length > 0 && panel("Problems", Problems, { problems });
}

/** @param {{ status: ClusterStatus, resource: ResourceStatus }} props */
export function ResourcePanels({ status, resource }) {
  const dependencies = useAnswer(() => get("dependencies"));
  const id = nameOf(resource);
  const parent = parentOf(status, resource);
  const names = namesIn(resource);
  const movable = isMovable(resource);
  const failures = withParts(resource).flatMap((r) => r.failures);
  const overrides = overridesOf(status, "resource", names);
  return el(
    "div.columns.even",
    el(
      "div.stack",
      panel("Placement", Explanation, { name: id, movable }),
      failures.length > 0 && panel("Failures", Failures, { failures }, offer(cleanup(id))),
    ),
    el(
      "div.stack",
      overrides.length > 0 && panel("Active overrides", OverrideList, { overrides }),
      panel("Dependencies", Sentences, {
        asked: dependencies,
        about: parent ? [...names, parent.id] : names,
      }),
      panel("Recent events", Lately, { resource: id }),
    ),
  );
}

/** @param {{ failures: Failure[] }} props */
function Failures({ failures }) {
  return el(
    "ul.plain",
    failures.map((f) =>
      el(
        "li",
        signed(
          "bad",
          el("strong", `${f.operation} of ${f.resource} failed on `, nodeLink(f.node)),
          el("span.faint", " · ", ago(f.last)),
        ),
        el(
          "dl.facts",
          f.reason && [el("dt", "Reason"), el("dd", f.reason)],
          el("dt", "Fail count"),
          el(
            "dd",
            f.count === "INFINITY"
              ? "INFINITY; the resource is banned from this node"
              : [
                  f.count,
                  f.limit !== "INFINITY" && `; the resource moves to another node at ${f.limit}`,
                ],
          ),
          f.expires && [el("dt", "Expires"), el("dd", ahead(f.expires))],
          el("dt", "Diagnose"),
          el(
            "dd",
            `Run on ${f.node}: `,
            line(shellLine(["agents", "run", baseOf(f.resource), "monitor"])),
          ),
        ),
      ),
    ),
  );
}

// One resource: why it is (not) where it is, what it stands on, how it failed.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import {
  cleanup,
  maintenance,
  migrate,
  restart,
  shellLine,
  start,
  stop,
} from "../base/commands.js";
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
import { Lately } from "../parts/events.js";
import { Explanation } from "../parts/explanation.js";
import { line, offer } from "../parts/offer.js";
import { OverrideList, overridesOf } from "../parts/overrides.js";
import { heading, panel } from "../parts/panel.js";
import { Problems } from "../parts/problems.js";
import { signed, state } from "../parts/signs.js";
import { Sentences } from "./dependencies.js";

/** @param {{ status: ClusterStatus, name: string }} props */
export function ResourcePage({ status, name }) {
  const dependencies = useAnswer(() => get("dependencies"));
  const all = allResources(status);
  const resource = all.find((r) => r.id === name || nameOf(r) === name);
  if (!resource) return heading(name, "This resource does not exist.");
  const id = nameOf(resource);
  const parent = all.find((r) => r.children.includes(resource));
  const names = namesIn(resource);
  const runs = nodesOf(resource).length > 0;
  const movable = runs && resource.managed && resource.kind !== "CLONE";
  const problems = status.problems.filter((p) => names.includes(baseOf(p.resource ?? "")));
  const failures = withParts(resource).flatMap((r) => r.failures);
  const overrides = overridesOf(status, "resource", names);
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
  return [
    heading(
      id,
      joined(facts.filter(Boolean), " · "),
      offer(movable && migrate(id)),
      offer(runs && resource.managed && restart(id)),
      offer(resource.targetRole === "STOPPED" ? start(id) : stop(id)),
      offer(maintenance(resource.managed, { resource: id })),
    ),
    problems.length > 0 && panel("Problems", Problems, { problems }),
    el(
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
    ),
  ];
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
            line(shellLine(["agent", "run", baseOf(f.resource), "monitor"])),
          ),
        ),
      ),
    ),
  );
}

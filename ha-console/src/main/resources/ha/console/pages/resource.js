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
  if (!resource) return heading(name, "The cluster has no such resource.");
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
      "holds ",
      joined(
        resource.children.map((r) => resourceLink(r.id)),
        ", ",
      ),
    ],
    !resource.managed && "hands off",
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
        panel("Why it is where it is", Explanation, { name: id, movable }),
        failures.length > 0 && panel("Failures", Failures, { failures }, offer(cleanup(id))),
      ),
      el(
        "div.stack",
        overrides.length > 0 && panel("Orders in force", OverrideList, { overrides }),
        panel("Dependencies", Sentences, {
          asked: dependencies,
          about: parent ? [...names, parent.id] : names,
        }),
        panel("Lately", Lately, { resource: id }),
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
          f.reason && [el("dt", "It said"), el("dd", f.reason)],
          el("dt", "Count"),
          el(
            "dd",
            f.count === "INFINITY"
              ? "enough to keep it off that node"
              : [f.count, f.limit !== "INFINITY" && `; at ${f.limit} it leaves the node`],
          ),
          f.expires && [el("dt", "Forgotten"), el("dd", ahead(f.expires))],
          el("dt", "Look"),
          el(
            "dd",
            `on ${f.node}: `,
            line(shellLine(["agent", "run", baseOf(f.resource), "monitor"])),
          ),
        ),
      ),
    ),
  );
}

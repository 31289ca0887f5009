// Nodes × resources: what runs where, and what would if nodes died.

import { migrate, start, stop } from "../base/commands.js";
import { el, h, spoken, useMemo } from "../base/dom.js";
import { may, silentSince } from "../base/live.js";
import {
  fencingLook,
  instanceLook,
  nameOf,
  nodeLook,
  nodesOf,
  resourceLook,
  withParts,
} from "../base/looks.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { offer } from "./offer.js";
import { sign, state } from "./signs.js";
import { fateLook } from "./what-if.js";

const KINDS = { PRIMITIVE: "", GROUP: "group", CLONE: "clone", PROMOTABLE_CLONE: "promotable" };

/**
 * @param {object} props
 * @param {ClusterStatus} props.status
 * @param {ResourceStatus[]} props.resources those to be shown, with all that they hold
 * @param {string[]} props.lost the nodes that are imagined dead
 * @param {WhatIf | undefined} props.whatIf what would come of that
 * @param {(node: string) => void} props.toggle imagines a node dead, or alive again
 */
export function NodeMap({ status, resources, lost, whatIf, toggle }) {
  const nodes = status.nodes.map((node) => node.name);
  const unheard = status.nodes.filter((node) => node.standing === "LOST").map((node) => node.name);
  const fates = new Map(whatIf?.resources.map((fate) => [fate.name, fate]));
  const rows = resources.flatMap((top) =>
    withParts(top).map((resource) =>
      h(Row, {
        key: resource.id,
        resource,
        inner: resource !== top,
        nodes,
        unheard,
        lost,
        fate: fates.get(nameOf(resource)),
      }),
    ),
  );
  return el(
    "div.map",
    { class: nodes.length > 5 && "dense" },
    el(
      "table",
      el("caption.spoken", "Resources by node"),
      el(
        "thead",
        el(
          "tr",
          el("th", { scope: "col" }, spoken("Resource")),
          status.nodes.map((node) => head(node, status, lost.includes(node.name), toggle)),
          may("OPERATOR") && el("th.commands", { scope: "col" }, "Commands"),
        ),
      ),
      el("tbody", rows),
    ),
  );
}

/** @param {NodeStatus} node @param {ClusterStatus} status @param {boolean} lost @param {(node: string) => void} toggle */
function head(node, status, lost, toggle) {
  const look = nodeLook(node, status);
  const fencing = fencingLook(node);
  const down = node.links.filter((link) => link.state === "DOWN").length;
  const member = node.standing === "MEMBER";
  return el(
    "th",
    { scope: "col", key: node.name, class: lost ? "lost" : `is-${look.sign}` },
    el("div.name", sign(look.sign), nodeLink(node.name)),
    el("div.faint", look.words),
    member &&
      down > 0 &&
      state({ sign: "doubtful", words: `${down} of ${node.links.length} links down` }),
    fencing.sign !== "ok" && !status.witnesses.includes(node.name) && state(fencing),
    (member || lost) &&
      el(
        "button",
        { "aria-pressed": lost, onClick: () => toggle(node.name) },
        "Simulate failure",
        spoken(`: ${node.name}`),
      ),
  );
}

/** @typedef {{ resource: ResourceStatus, inner: boolean, nodes: string[], unheard: string[], lost: string[], fate?: Fate }} RowFacts */

/** Of hundreds of rows few change at a time; the others are not drawn again. @param {RowFacts} facts */
function Row(facts) {
  return useMemo(() => row(facts), [JSON.stringify(facts), may("OPERATOR"), silentSince.value]);
}

/** @param {RowFacts} facts */
function row({ resource, inner, nodes, unheard, lost, fate }) {
  const look = resourceLook(resource);
  const kind = KINDS[resource.kind] || resource.agent;
  return el(
    "tr",
    { class: inner && "inner" },
    el(
      "th",
      { scope: "row" },
      el(
        "div.about",
        el("div.name", sign(look.sign), resourceLink(nameOf(resource))),
        el("div.kind", kind),
        el("div.where", { class: look.sign }, look.words, !resource.managed && ", maintenance"),
      ),
      fate &&
        fate.outcome !== "STAYS" &&
        el(
          "div.fate",
          state(fateLook(fate)),
          (fate.outcome === "DOWN" || resource.kind === "PROMOTABLE_CLONE") &&
            el("span.aside", fate.why),
        ),
    ),
    nodes.map((node) =>
      el(
        "td",
        { class: lost.includes(node) && "lost" },
        !resource.children.length &&
          (unheard.includes(node) ? unknown() : cell(resource, node, fate)),
      ),
    ),
    may("OPERATOR") && el("td.commands", !inner && commands(resource)),
  );
}

/** @param {ResourceStatus} resource */
function commands(resource) {
  const id = nameOf(resource);
  const movable = nodesOf(resource).length > 0 && resource.managed && resource.kind !== "CLONE";
  return [
    offer(resource.targetRole === "STOPPED" ? start(id) : stop(id)),
    offer(movable && migrate(id)),
  ];
}

/** @param {ResourceStatus} resource @param {string} node @param {Fate} [fate] */
function cell(resource, node, fate) {
  const here = resource.instances.filter((instance) => instance.node === node);
  const failed = resource.failures.some((failure) => failure.node === node);
  const leaves = fate && fate.outcome !== "STAYS" && !fate.to.includes(node);
  const arrives = fate
    ? fate.to.includes(node)
    : resource.instances.some((i) => i.running?.target === node);
  return [
    here.map((instance) =>
      chip(leaves ? { sign: "off", words: "would stop" } : instanceLook(instance)),
    ),
    arrives &&
      !here.length &&
      chip({ sign: "next", words: fate ? "would start" : "migrating here" }),
    failed &&
      !here.some((i) => i.state === "FAILED") &&
      chip({ sign: "doubtful", words: "failed earlier" }),
  ];
}

/** An empty cell would say that nothing runs there, which nobody knows of a lost node. */
const unknown = () => el("span.aside", "unknown");

/** @param {Look} look */
const chip = (look) =>
  el(`span.chip.${look.sign}`, { title: look.words }, sign(look.sign), el("span", look.words));

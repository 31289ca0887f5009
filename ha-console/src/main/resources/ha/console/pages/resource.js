// One resource: why it is (not) where it is, what it stands on, how it failed.

import { maintenance, migrate, restart, start, stop } from "../base/commands.js";
import { h } from "../base/dom.js";
import { allResources, nameOf, nodesOf } from "../base/looks.js";
import { offer } from "../parts/offer.js";
import { heading } from "../parts/panel.js";
import {
  isMovable,
  resourceFacts,
  ResourcePanels,
  resourceProblems,
} from "../parts/resource-panels.js";
import { VmPage } from "./vm.js";

/** @param {{ status: ClusterStatus, name: string }} props */
export function ResourcePage({ status, name }) {
  const resource = allResources(status).find((r) => r.id === name || nameOf(r) === name);
  if (!resource) return heading(name, "This resource does not exist.");
  if (resource.vm) return h(VmPage, { status, resource });
  const id = nameOf(resource);
  return [
    heading(
      id,
      resourceFacts(status, resource),
      offer(isMovable(resource) && migrate(id)),
      offer(nodesOf(resource).length > 0 && resource.managed && restart(id)),
      offer(resource.targetRole === "STOPPED" ? start(id) : stop(id)),
      offer(maintenance(resource.managed, { resource: id })),
    ),
    resourceProblems(status, resource),
    h(ResourcePanels, { status, resource }),
  ];
}

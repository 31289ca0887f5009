// What people ordered beyond the definitions: what, who, why, until when, and how to end it.

import { maintenance, revoke, start, stop, unstandby } from "../base/commands.js";
import { el, table } from "../base/dom.js";
import { may } from "../base/live.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { ago, ahead } from "../base/time.js";
import { offer } from "./offer.js";
import { nothing } from "./panel.js";
import { signed } from "./signs.js";

/** @param {OperatorOverride} o @returns {{ what: Content, end?: Command }} */
function read(o) {
  switch (o.type) {
    case "Standby":
      return { what: [nodeLink(o.node), " is in standby"], end: unstandby(o.node) };
    case "NodeMaintenance":
      return { what: [nodeLink(o.node), " is in maintenance mode"], end: maintenance(false, o) };
    case "ClusterMaintenance":
      return { what: "The cluster is in maintenance mode", end: maintenance(false) };
    case "Unmanaged":
      return {
        what: [resourceLink(o.resource), " is in maintenance mode"],
        end: maintenance(false, o),
      };
    case "TargetRole":
      return {
        what: [resourceLink(o.resource), ` has the target role ${o.role.toLowerCase()}`],
        end: (o.role === "STARTED" ? stop : start)(o.resource),
      };
    case "Move":
      return {
        what: [
          resourceLink(o.resource),
          o.evacuation ? " is evacuated" : " is being moved",
          o.to && [" to ", nodeLink(o.to)],
        ],
      };
    case "Restart":
      return { what: [resourceLink(o.resource), " is being restarted"] };
    case "Displacement":
      return { what: [resourceLink(o.resource), " makes room for a VM with a higher priority"] };
    case "FenceWanted":
      return { what: [nodeLink(o.node), " is waiting to be fenced"] };
    case "ReplicaBehind":
      return {
        what: [
          resourceLink(o.resource),
          " cannot be promoted on ",
          nodeLink(o.node),
          ", whose replica may be outdated",
        ],
      };
    case "ClusterShutdown":
      return { what: "Cluster shutdown, until the nodes have restarted" };
    case "Ticket":
      return {
        what: `This site holds the ticket ${o.ticket}${o.standby ? ", on standby" : ""}`,
        end: revoke(o.ticket),
      };
    default: // The leader may be newer than the daemon that served this page.
      return { what: JSON.stringify(o) };
  }
}

const NONE = "No overrides are active.";

/** @param {OperatorOverride} override */
const ends = ({ expires }) => (expires ? ahead(expires) : "when removed");

/** @param {{ overrides: OverrideFact[] }} props */
export function OverrideTable({ overrides }) {
  if (!overrides.length) return nothing(NONE);
  return table(
    ["Override", "Set by", "Reason", "Since", "Ends", ...(may("OPERATOR") ? ["Action"] : [])],
    overrides.map(({ override, author, reason, since }) => {
      const { what, end } = read(override);
      return [
        el("strong", what),
        author,
        reason || "no reason given",
        ago(since),
        ends(override),
        ...(may("OPERATOR") ? [offer(end)] : []),
      ];
    }),
  );
}

/** The same where there is little room. @param {{ overrides: OverrideFact[] }} props */
export function OverrideList({ overrides }) {
  if (!overrides.length) return nothing(NONE);
  return el(
    "ul.plain.bounded",
    overrides.map(({ override, author, reason }) =>
      el(
        "li",
        signed(
          "person",
          read(override).what,
          el("span.aside", reason && `“${reason}” · `, `${author} · ends `, ends(override)),
        ),
      ),
    ),
  );
}

/** Those about a node or a resource. @param {ClusterStatus} status @param {"node" | "resource"} kind @param {string[]} names */
export const overridesOf = (status, kind, names) =>
  status.overrides.filter(({ override }) =>
    names.some((name) => Reflect.get(override, kind) === name),
  );

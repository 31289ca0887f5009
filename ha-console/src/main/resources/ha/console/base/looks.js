// The status at one glance, with the signs and words of "hactl status".

import { counted } from "./dom.js";

/** @type {Sign[]} */
const FROM_GOOD_TO_BAD = ["off", "well", "promoted", "busy", "doubtful", "bad"];

/** @type {(sign: Sign, words: string) => Look} */
const look = (sign, words) => ({ sign, words });

/** @param {ClusterStatus} status */
export function clusterLook(status) {
  const errors = status.problems.filter((p) => p.severity === "ERROR").length;
  const down = downLook(status);
  if (down) return down;
  if (!status.quorum.held) return look("bad", "No quorum");
  if (errors) return look("bad", counted(errors, "problem"));
  if (status.maintenance) return look("doubtful", "Maintenance mode");
  if (status.problems.length) return look("doubtful", counted(status.problems.length, "warning"));
  const away = status.nodes.filter((node) => node.standing !== "MEMBER").map((node) => node.name);
  if (status.settled && away.length)
    return look(
      "doubtful",
      `Running without ${away.length > 2 ? counted(away.length, "node") : away.join(" and ")}`,
    );
  if (status.settled && status.failover?.verdict === "AT_RISK")
    return look("doubtful", "Failover at risk");
  if (status.settled && nextSteps(status).length) return look("next", "Setup is not finished");
  return status.settled ? look("ok", "Healthy") : look("busy", "Working");
}

/** @param {ClusterStatus} status */
function downLook(status) {
  const down = downServices(status);
  if (!down.length) return undefined;
  const names = down.map(({ service }) => service);
  const who =
    names.length > 3
      ? counted(names.length, names.every((name) => vmNamed(status, name)) ? "VM" : "service")
      : new Intl.ListFormat("en-GB").format(names);
  return look(
    "bad",
    `${who} ${names.length > 1 ? "are" : "is"} ${down.every((d) => d.frozen) ? "frozen" : "down"}`,
  );
}

const STANDINGS = {
  MEMBER: look("well", "member"),
  JOINING: look("busy", "joining"),
  LEAVING: look("busy", "leaving"),
  LEFT: look("off", "left"),
  LOST: look("bad", "lost"),
  FENCED: look("off", "off (fenced)"),
  UNSEEN: look("off", "never seen"),
};

/** @param {NodeStatus} node @param {ClusterStatus} status */
export function nodeLook(node, status) {
  const { sign, words } = node.booting
    ? look("busy", "booting (fenced)")
    : STANDINGS[node.standing];
  const more = [
    status.leader === node.name && "leader",
    status.witnesses.includes(node.name) && "witness",
    node.standby && "standby",
    node.maintenance && "maintenance",
    node.pending?.text !== words && node.pending?.text,
  ].filter(Boolean);
  const apart =
    sign === "well" ? node.standby || node.maintenance : sign === "off" && node.keeps.length;
  return look(
    apart ? "doubtful" : sign,
    (sign === "well" && more.length ? more : [words, ...more]).join(", "),
  );
}

/** @param {NodeStatus} node */
export function fencingLook({ fenceDevices }) {
  if (!fenceDevices.length) return look("doubtful", "no fence device");
  if (fenceDevices.some((d) => d.state === "FAILED")) return look("bad", "fence check failed");
  const unchecked = fenceDevices.some((d) => d.state === "UNCHECKED");
  if (unchecked) return look("doubtful", "fencing not checked");
  return fenceDevices.some((d) => proofOf(d) === "UNPROVEN")
    ? look("doubtful", "fence device not verified")
    : look("ok", "can be fenced");
}

/**  @param {{ identity?: FenceIdentity | null }} device */
export const proofOf = ({ identity }) => identity?.proof ?? "UNPROVEN";

const STATES = {
  STOPPED: look("off", "stopped"),
  STARTED: look("well", "started"),
  UNPROMOTED: look("well", "unpromoted"),
  PROMOTED: look("promoted", "promoted"),
  FAILED: look("bad", "failed"),
  UNKNOWN: look("doubtful", "unknown"),
};

/** @type {Record<string, string>} */
const DOING = {
  start: "starting",
  stop: "stopping",
  promote: "being promoted",
  demote: "being demoted",
  migrate_to: "migrating",
  migrate_from: "migrating",
  monitor: "being probed",
  reload: "reloading",
};

/** @param {Instance} instance */
export function instanceLook({ state, running, caveat }) {
  if (caveat === "FROZEN" && !running) return look("bad", "frozen");
  if (caveat === "NOT_MONITORED" && !running)
    return look(STATES[state].sign, `last seen ${STATES[state].words}`);
  return running
    ? look("busy", DOING[running.operation] ?? `in ${running.operation}`)
    : STATES[state];
}

/** It and all that it holds, parents first. @type {(resource: ResourceStatus) => ResourceStatus[]} */
export const withParts = (resource) => [resource, ...resource.children.flatMap(withParts)];

/** @param {ClusterStatus} status */
export const allResources = (status) => status.resources.flatMap(withParts);

/** @param {ClusterStatus} status */
export const allVms = (status) => allResources(status).filter((resource) => resource.vm);

/** For a cluster without resources, the leader's advice is the rest of the setup. @param {ClusterStatus} status */
export const nextSteps = ({ protection }) =>
  protection?.advice.some(({ code }) => code === "cluster-empty") ? protection.advice : [];

/** The names of the volumes that belong to these VMs. @param {ClusterStatus} status @param {ResourceStatus[]} vms */
export function ownVolumes(status, vms) {
  const own = vms.flatMap(({ vm }) => vm?.ownResources ?? []);
  return status.resources.filter(({ id }) => own.includes(id)).map(nameOf);
}

/**
 * A VM and its own volume are one outage, and nobody needs the volume of a stopped VM. An older
 * leader reports none.
 * @param {ClusterStatus} status
 */
export function downServices(status) {
  const { down = [] } = status;
  const vms = allVms(status).filter(
    ({ id, targetRole }) => targetRole === "STOPPED" || down.some(({ service }) => service === id),
  );
  const volumes = ownVolumes(status, vms);
  return down.filter(({ service }) => !volumes.includes(service));
}

/** A stopped VM is normal, and its own row shows it. @param {ClusterStatus} status */
export const notableOverrides = (status) =>
  status.overrides.filter(
    ({ override: o }) => o.type !== "TargetRole" || !vmNamed(status, o.resource),
  );

/** Of a copy, "disk:1", the name of its resource. @param {string} id */
export const baseOf = (id) => id.replace(/:\d+$/, "");

/** A clone, "disk-clone", is called by the name of what it copies. @param {ResourceStatus} resource */
export const nameOf = ({ id, instances }) => baseOf(instances[0]?.id ?? id);

/** All names by which the daemon may speak of it or of its parts. @param {ResourceStatus} resource */
export const namesIn = (resource) => withParts(resource).flatMap((part) => [part.id, nameOf(part)]);

/** The nodes on which some of it is. @param {ResourceStatus} resource */
export const nodesOf = (resource) => [
  ...new Set(withParts(resource).flatMap((r) => r.instances.flatMap((i) => i.node ?? []))),
];

/** @param {ClusterStatus} status @param {string} name */
export const vmNamed = (status, name) =>
  allResources(status).find((resource) => resource.vm && nameOf(resource) === name);

/** Undefined while the VM is stopped, starts, stops or migrates. @param {ResourceStatus} vm */
export const settledNode = ({ instances }) =>
  instances.every((one) => one.state === "STARTED" && !one.running)
    ? instances[0]?.node
    : undefined;

/** Its worst part says how it is, and where. @param {ResourceStatus} resource @returns {Look} */
export function resourceLook(resource) {
  const parts = withParts(resource);
  if (parts.some((part) => part.blocked)) return look("bad", "blocked");
  const instances = parts.flatMap((part) => part.instances);
  const isMissing = (/** @type {ResourceStatus} */ part) =>
    part.targetRole !== "STOPPED" &&
    !part.children.length &&
    part.instances.every((i) => instanceLook(i).sign === "off");
  const sign =
    FROM_GOOD_TO_BAD.findLast((s) => instances.some((i) => instanceLook(i).sign === s)) ?? "off";
  if (parts.some(isMissing)) return look("bad", sign === "off" ? "not running" : "partly running");
  const worst = instances.filter((i) => instanceLook(i).sign === sign);
  const nodes = [...new Set(worst.flatMap((i) => i.node ?? []))];
  const where = nodes.length > 2 ? counted(nodes.length, "node") : nodes.join(", ");
  const words = worst.length ? instanceLook(worst[0]).words : "stopped";
  return look(sign === "promoted" ? "well" : sign, where ? `${words} on ${where}` : words);
}

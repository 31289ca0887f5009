// The commands of the console, each with the equivalent hactl command.

/** @type {(resource: string, to?: string) => Command} */
export const migrate = (resource, to) => ({
  label: "Move",
  title: to ? `Move ${resource} to ${to}` : `Move ${resource}`,
  meaning:
    "The resource is migrated live if possible. Otherwise it is stopped and then started on the other node. No location constraint remains.",
  line: ["migrate", resource, ...(to ? ["--to", to] : [])],
  order: { type: "MigrateOrder", resource, to },
  role: "OPERATOR",
});

/** @type {(vm: string) => Command} */
export const cancelMigration = (vm) => ({
  label: "Cancel migration",
  title: `Cancel the migration of ${vm}`,
  meaning: "The VM keeps running on its current node, unless the migration is almost complete.",
  line: ["cancel", `migration/${vm}`],
  order: { type: "CancelOrder", request: `migration/${vm}` },
  role: "OPERATOR",
});

/** @type {(resource: string) => Command} */
export const start = (resource) => ({
  label: "Start",
  title: `Start ${resource}`,
  meaning: "The cluster starts the resource on a suitable node.",
  line: ["start", resource],
  order: { type: "TargetRoleOrder", resource, role: "STARTED" },
  role: "OPERATOR",
});

/** @type {(resource: string) => Command} */
export const stop = (resource) => ({
  label: "Stop",
  title: `Stop ${resource}`,
  meaning:
    "The resource and all resources that depend on it stay stopped until you start it again.",
  line: ["stop", resource],
  order: { type: "TargetRoleOrder", resource, role: "STOPPED" },
  role: "OPERATOR",
  expires: true,
});

/** @type {(vm: string) => Command} */
export const powerOff = (vm) => ({
  label: "Power off",
  title: `Power ${vm} off`,
  meaning:
    "The VM is powered off immediately, without a shutdown. The guest loses what it has not yet written to its disks. It stays off until you start it again.",
  line: ["stop", vm, "--force"],
  order: { type: "TargetRoleOrder", resource: vm, role: "STOPPED", force: true },
  role: "OPERATOR",
});

/** @type {(resource: string) => Command} */
export const restart = (resource) => ({
  label: "Restart",
  title: `Restart ${resource}`,
  meaning: "The resource and all resources that depend on it are stopped and started again.",
  line: ["restart", resource],
  order: { type: "RestartOrder", resource },
  role: "OPERATOR",
});

/** @type {(resource: string, node?: string) => Command} */
export const cleanup = (resource, node) => ({
  label: "Clean up",
  title: `Clear the failures of ${resource}${node ? ` on ${node}` : ""}`,
  meaning:
    "The cluster resets the fail count and retries. Fix the cause first, or the resource will fail again.",
  line: ["cleanup", resource, ...(node ? ["--node", node] : [])],
  order: { type: "CleanupOrder", resource, node },
  role: "OPERATOR",
});

/** @type {(node: string) => Command} */
export const standby = (node) => ({
  label: "Standby",
  title: `Put ${node} in standby`,
  meaning: "All resources leave the node. The node only keeps its replicas until the standby ends.",
  line: ["standby", node],
  order: { type: "StandbyOrder", node, on: true },
  role: "OPERATOR",
  expires: true,
});

/** @type {(node: string) => Command} */
export const unstandby = (node) => ({
  label: "End standby",
  title: `End the standby of ${node}`,
  meaning: "The node can run resources again.",
  line: ["unstandby", node],
  order: { type: "StandbyOrder", node, on: false },
  role: "OPERATOR",
});

/** Without a node or resource, it applies to the cluster. @type {(on: boolean, of?: { node?: string, resource?: string }) => Command} */
export const maintenance = (on, { node, resource } = {}) => ({
  label: on ? "Maintenance" : "End maintenance",
  title: `${on ? "Start" : "End"} maintenance mode for ${node ?? resource ?? "the cluster"}`,
  meaning: on
    ? "Running resources keep running, but the cluster does not recover them if they fail." +
      (node ? ` This does not empty ${node}. Before a shutdown, use Standby instead.` : "")
    : "The cluster starts, stops and recovers the resources again.",
  line: [
    "maintenance",
    on ? "on" : "off",
    ...(node ? [`node/${node}`] : resource ? [`resource/${resource}`] : []),
  ],
  order: { type: "MaintenanceOrder", node, resource, on },
  role: "OPERATOR",
  expires: on,
});

/** @type {(node: string) => Command} */
export const fenceTest = (node) => ({
  label: "Test",
  title: `Test the fence devices of ${node}`,
  meaning:
    "Every other member checks that it can use this node's fence devices. The node is not powered off.",
  line: ["fence", "test", node],
  order: { type: "FenceTestOrder", node },
  role: "OPERATOR",
});

/** @type {(node: string) => Command} */
export const fence = (node) => ({
  label: "Fence",
  title: `Fence ${node}`,
  meaning:
    "The node is powered off without a clean shutdown, and then powered on again. Its resources fail over to other nodes.",
  line: ["fence", "now", node],
  order: { type: "FenceOrder", node, mode: "REBOOT" },
  role: "OPERATOR",
  typed: node,
});

/** @param {string} names */
const dataLossWarning = (names) =>
  `If ${names} is still running, two nodes can write to the same disks and corrupt data. ` +
  "Make sure that it is powered off. A node that does not respond may still be running.";

/** @type {(node: string) => Command} */
export const confirmOff = (node) => ({
  label: "Confirm off",
  title: `Confirm that ${node} is off`,
  meaning: `The cluster cannot verify this. It starts the resources of ${node} on other nodes. ${dataLossWarning(node)}`,
  line: ["fence", "confirm", node],
  order: { type: "FenceConfirmOrder", node },
  role: "ADMIN",
  typed: node,
  withoutLeader: true,
});

/** @type {(names: string) => Command} */
export const forceQuorum = (names) => ({
  label: "Force quorum",
  title: `Force quorum without ${names}`,
  meaning: `This node starts all resources that it can run, even if ${names} has a newer configuration or newer data. ${dataLossWarning(names)}`,
  line: ["quorum", "force", "--off", names],
  order: { type: "LeadAloneOrder", off: names.split(",") },
  role: "ADMIN",
  typed: names,
  withoutLeader: true,
});

/** @type {(ticket: string) => Command} */
export const revoke = (ticket) => ({
  label: "Revoke",
  title: `Revoke the ticket ${ticket}`,
  meaning:
    "This site loses the ticket. The loss policy decides what happens to the resources that require it.",
  line: ["ticket", "revoke", ticket],
  order: { type: "TicketOrder", ticket, state: "REVOKED" },
  role: "ADMIN",
});

/** The console's command for a suggested fix, if it has one. @param {Fix} fix */
export function advised({ command }) {
  // The dialog asks for the reason.
  const words = command.filter((word, i) => word !== "--reason" && command[i - 1] !== "--reason");
  const [program, ...line] = words;
  // A placeholder such as NODE is for the user to fill in.
  if (program !== "hactl" || line.some((word) => PLACEHOLDERS.includes(word))) return undefined;
  const [, first = "", second = "", third = ""] = line;
  const candidates = [
    ...[migrate, start, restart, cleanup, standby, unstandby].map((make) => make(first)),
    migrate(first, third),
    cleanup(first, third),
    maintenance(false),
    fenceTest(second),
    confirmOff(second),
    forceQuorum(third),
  ];
  // Only an exact match counts, so that a button never does something else than the fix shows.
  return candidates.find((one) => JSON.stringify(one.line) === JSON.stringify(line));
}

const PLACEHOLDERS = ["NODE", "RESOURCE"];

/** A command as it is typed into a shell. @param {string[]} words */
export const shellLine = (words, program = "hactl") =>
  [program, ...words]
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(" ");

/** Alternative fixes as one text. @param {Fix[]} fixes */
export const fixesText = (fixes) =>
  fixes
    .map(({ instruction, command: [program, ...words] }) =>
      [instruction, program && shellLine(words, program)].filter(Boolean).join(": "),
    )
    .join("; or ");

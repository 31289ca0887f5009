// Everything that the console can order, each with the line of hactl that does the same.

/** @type {(resource: string, to?: string) => Command} */
export const migrate = (resource, to) => ({
  label: "Move",
  title: to ? `Move ${resource} to ${to}` : `Move ${resource}`,
  meaning:
    "It migrates live where it can; else it is stopped and started there. No preference is left behind.",
  line: ["migrate", resource, ...(to ? ["--to", to] : [])],
  order: { type: "MigrateOrder", resource, to },
  role: "OPERATOR",
});

/** @type {(resource: string) => Command} */
export const start = (resource) => ({
  label: "Start",
  title: `Start ${resource}`,
  meaning: "It may run again, wherever the cluster finds a place for it.",
  line: ["start", resource],
  order: { type: "TargetRoleOrder", resource, role: "STARTED" },
  role: "OPERATOR",
});

/** @type {(resource: string) => Command} */
export const stop = (resource) => ({
  label: "Stop",
  title: `Stop ${resource}`,
  meaning: "It is stopped, with all that stands on it, until somebody starts it.",
  line: ["stop", resource],
  order: { type: "TargetRoleOrder", resource, role: "STOPPED" },
  role: "OPERATOR",
  expires: true,
});

/** @type {(resource: string) => Command} */
export const restart = (resource) => ({
  label: "Restart",
  title: `Restart ${resource}`,
  meaning: "It is stopped and started again, with all that stands on it.",
  line: ["restart", resource],
  order: { type: "RestartOrder", resource },
  role: "OPERATOR",
});

/** @type {(resource: string, node?: string) => Command} */
export const cleanup = (resource, node) => ({
  label: "Forget failures",
  title: `Forget the failures of ${resource}${node ? ` on ${node}` : ""}`,
  meaning:
    "This mends nothing: what failed is tried again, and fails again unless its cause is gone.",
  line: ["cleanup", resource, ...(node ? ["--node", node] : [])],
  order: { type: "CleanupOrder", resource, node },
  role: "OPERATOR",
});

/** @type {(node: string) => Command} */
export const standby = (node) => ({
  label: "Take out",
  title: `Put ${node} in standby`,
  meaning: "Everything moves off it, and nothing comes back until the standby ends.",
  line: ["standby", node],
  order: { type: "StandbyOrder", node, on: true },
  role: "OPERATOR",
  expires: true,
});

/** @type {(node: string) => Command} */
export const unstandby = (node) => ({
  label: "Bring back",
  title: `End the standby of ${node}`,
  meaning: "Resources may run there again.",
  line: ["unstandby", node],
  order: { type: "StandbyOrder", node, on: false },
  role: "OPERATOR",
});

/** Of neither a node nor a resource: the cluster. @type {(on: boolean, of?: { node?: string, resource?: string }) => Command} */
export const maintenance = (on, { node, resource } = {}) => ({
  label: on ? "Maintenance" : "End maintenance",
  title: `${on ? "Begin" : "End"} maintenance of ${node ?? resource ?? "the cluster"}`,
  meaning: on
    ? "Hands off: what runs goes on running, but what fails is not recovered."
    : "The cluster acts again on what it finds.",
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
  label: "Check now",
  title: `Check the fencing of ${node}`,
  meaning:
    "Every other member asks its fence devices whether they would fence it. Nothing is switched.",
  line: ["fence", "test", node],
  order: { type: "FenceTestOrder", node },
  role: "OPERATOR",
});

/** @type {(node: string) => Command} */
export const fence = (node) => ({
  label: "Fence",
  title: `Fence ${node}`,
  meaning:
    "Its power is cut without a shutdown, and switched on again. What runs there is started elsewhere.",
  line: ["fence", "now", node],
  order: { type: "FenceOrder", node, mode: "REBOOT" },
  role: "OPERATOR",
  typed: node,
});

/** @param {string} names */
const onYourWord = (names) =>
  `If ${names} still runs, both sides write to the same disks and data is lost. ` +
  "Make sure that the power is off, not only that nothing answers.";

/** @type {(node: string) => Command} */
export const confirmOff = (node) => ({
  label: "Confirm off",
  title: `Confirm that ${node} is off`,
  meaning: `On your word, what it held is started elsewhere. ${onYourWord(node)}`,
  line: ["fence", "confirm", node],
  order: { type: "FenceConfirmOrder", node },
  role: "ADMIN",
  typed: node,
  withoutLeader: true,
});

/** @type {(names: string) => Command} */
export const leadAlone = (names) => ({
  label: "Lead alone",
  title: `Lead without ${names}`,
  meaning: `This node starts all it can; newer definitions and data elsewhere are passed over. ${onYourWord(names)}`,
  line: ["quorum", "lead-alone", "--off", names],
  order: { type: "LeadAloneOrder", off: names.split(",") },
  role: "ADMIN",
  typed: names,
  withoutLeader: true,
});

/** @type {(ticket: string) => Command} */
export const revoke = (ticket) => ({
  label: "Revoke",
  title: `Revoke the ticket ${ticket}`,
  meaning: "This site holds it no longer; its loss policy says what happens to what needs it.",
  line: ["ticket", "revoke", ticket],
  order: { type: "TicketOrder", ticket, state: "REVOKED" },
  role: "ADMIN",
});

/** @type {[RegExp, (...words: string[]) => Command][]} */
const ADVICE = [
  [/^migrate (\S+)(?: --to (\S+))?$/, migrate],
  [/^start (\S+)$/, start],
  [/^restart (\S+)$/, restart],
  [/^cleanup (\S+)(?: --node (\S+))?$/, cleanup],
  [/^unstandby (\S+)$/, unstandby],
  [/^maintenance off$/, () => maintenance(false)],
  [/^fence test (\S+)$/, fenceTest],
  [/^fence confirm (\S+)$/, confirmOff],
  [/^quorum lead-alone --off (\S+)$/, leadAlone],
];

/** The command of a line that the daemon advises, if the console has it. @param {string} line */
export function advised(line) {
  const words = line.replace(/^hactl | --reason .*$/g, "");
  for (const [pattern, make] of ADVICE) {
    const found = pattern.exec(words);
    if (found) return make(...found.slice(1));
  }
  return undefined;
}

/** As it is typed into a shell. @param {string[]} words */
export const shellLine = (words) =>
  ["hactl", ...words]
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(" ");

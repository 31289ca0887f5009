// What the pages read of the API. The records in ha.api say what each field means.

type Instant = string;
type AccessRole = "VIEWER" | "OPERATOR" | "ADMIN";
type Session = {
  user: string;
  role: AccessRole;
  node: string;
  cluster: string;
  tokenExpires?: Instant;
  vms?: string[];
};
type NodeConsole = { urls: string[] };
type Duration = string;
type Fix = { instruction: string; command: string[] };
type ApiError = { kind: string; message: string; fixes: Fix[]; code?: string | null };
type SourcePosition = { file: string; line: number; column: number };

type ClusterStatus = {
  at: Instant;
  cluster: string;
  answeredBy: string;
  leader: string | null;
  failover?: { verdict: "READY" | "UNKNOWN" | "AT_RISK"; summary: string } | null;
  quorum: {
    held: boolean;
    votes: number;
    needed: number;
    total: number;
    reason: string;
    waiting: { nodes: string[] } | null;
  };
  revision: number;
  maintenance: boolean;
  settled: boolean;
  nodes: NodeStatus[];
  witnesses: string[];
  resources: ResourceStatus[];
  overrides: OverrideFact[];
  problems: StatusProblem[];
  down?: DownService[];
  backups?: BackupHealth[];
  protection?: ClusterProtection;
};

type ClusterProtection = { vms: VmVerdict[]; advice: VerdictReason[] };
type VmVerdict = { vm: string; node: string | null; answers: VerdictAnswer[] };
type VerdictResult = "YES" | "NOT_VERIFIED" | "NO";
type VerdictReason = { code: string; node: string | null; text: string; fixes: Fix[] };
type VerdictAnswer = {
  question: "FAILOVER" | "MIGRATION" | "NETWORK" | "RESTORE" | "ALERTS";
  result: VerdictResult;
  checked: Instant | null;
  reasons: VerdictReason[];
};

type BackupSubject = {
  kind: "VM" | "VOLUME" | "RAW_VOLUME" | "CLUSTER";
  name: string;
  source: string;
};
type StoredBackup = {
  id: string;
  subject: BackupSubject;
  at: Instant;
  bytes: number;
  differential?: boolean;
  suspect?: boolean;
};

type BackupHealth = {
  subject: BackupSubject;
  state: "ON_SCHEDULE" | "UNSCHEDULED" | "MISSED" | "FAILED";
  lastBackup: Instant | null;
  lastTest: { at: Instant; outcome: "BOOTED" | "VERIFIED" | "FAILED" } | null;
};

type DownService = {
  frozen?: boolean | null;
  unreachable?: boolean | null;
  service: string;
  since: Instant | null;
  node: string | null;
  needsAction: boolean;
};

type OutageItem = {
  outage: {
    service: string;
    began: Instant;
    ended: Instant | null;
    cause: string;
    resumedOn: string | null;
  };
  planned: boolean;
  why: string;
  duration: Duration;
  phases: { detection: Duration; fencing: Duration; start: Duration };
};

type CheckState = "UNCHECKED" | "OK" | "FAILED";

type NodeStatus = {
  name: string;
  standing: "MEMBER" | "JOINING" | "LEAVING" | "LEFT" | "LOST" | "FENCED" | "UNSEEN";
  since: Instant | null;
  detail: string;
  standby: boolean;
  maintenance: boolean;
  links: { address: string; state: "UP" | "DOWN" | "UNKNOWN"; lostPercent: number | null }[];
  fenceDevices: {
    id: string;
    state: CheckState;
    checked: Instant | null;
    identity?: FenceIdentity | null;
  }[];
  pending: { text: string; since: Instant } | null;
  keeps: string[];
  version: string | null;
  installed: string | null;
  attributes?: Record<string, string>;
  booting?: boolean | null;
  hardware?: NodeHardware | null;
};

type HardwareSensor = {
  component: string;
  name: string;
  condition: "OK" | "WARNING" | "CRITICAL" | "UNKNOWN";
  detail: string;
  value: number | null;
};

type NodeHardware = {
  sensors: HardwareSensor[];
  unreadable: { source: string; failed: boolean; detail: string }[];
};

type ResourceStatus = {
  id: string;
  kind: "PRIMITIVE" | "GROUP" | "CLONE" | "PROMOTABLE_CLONE";
  agent: string;
  targetRole: string;
  managed: boolean;
  blocked: string;
  instances: Instance[];
  failures: Failure[];
  children: ResourceStatus[];
  vm?: VmStatus | null;
};

type Instance = {
  caveat?: "FROZEN" | "NOT_MONITORED" | null;
  id: string;
  node: string | null;
  state: "STOPPED" | "STARTED" | "UNPROMOTED" | "PROMOTED" | "FAILED" | "UNKNOWN";
  running: {
    operation: string;
    since: Instant;
    target: string | null;
    progress?: { percent: number; remaining: string | null } | null;
  } | null;
};

type Failure = {
  resource: string;
  node: string;
  operation: string;
  count: string;
  limit: string;
  last: Instant;
  expires: Instant | null;
  reason: string;
};

type StatusProblem = {
  severity: "WARNING" | "ERROR";
  resource: string | null;
  node: string | null;
  text: string;
  since: Instant | null;
  next: string;
  nextAt: Instant | null;
  code?: string | null;
  fixes: Fix[];
  needsAction?: boolean | null;
};

type OperatorOverride = { expires?: Instant | null } & (
  | { type: "Standby" | "NodeMaintenance" | "FenceWanted"; node: string }
  | { type: "ClusterMaintenance" }
  | { type: "TargetRole"; resource: string; role: string }
  | { type: "Unmanaged" | "Restart" | "Displacement"; resource: string }
  | { type: "Move"; evacuation?: boolean; resource: string; to: string | null }
  | { type: "ReplicaBehind"; resource: string; node: string }
  | { type: "ClusterShutdown" }
  | { type: "Ticket"; ticket: string; standby: boolean }
);

type OverrideFact = { override: OperatorOverride; since: Instant; author: string; reason: string };

type HistoryEvent = {
  at: Instant;
  text: string;
  resource: string | null;
  node: string | null;
  author: string;
  gravity?: "ROUTINE" | "CHANGE" | "TROUBLE";
  code?: string;
  fields?: Record<string, string>;
};

type Cause = {
  text: string;
  position: SourcePosition;
  remedies: {
    kind: "COMMAND" | "EDIT" | "ACT" | "WAIT";
    text: string;
    position: SourcePosition;
    fix?: Fix | null;
  }[];
};

type Place = { name: string; verdict: "HERE" | "NEXT" | "POSSIBLE" | "NO"; causes: Cause[] };

type Answer = {
  mood: "FINE" | "WAITING" | "WRONG";
  headline: string;
  causes: Cause[];
  places: Place[];
};

type Fate = {
  name: string;
  from: string[];
  to: string[];
  outcome: "STAYS" | "MOVES" | "RESTARTS" | "FEWER" | "DOWN";
  why: string;
};

type WhatIf = { quorum: boolean; fenced: string[]; resources: Fate[]; summary: string };

type PlanSummary = {
  steps: {
    action: string;
    subject: string;
    from: string | null;
    to: string | null;
    reason: string;
    effect?: string;
  }[];
  downtime: { resource: string; estimate: string }[];
  risks: string[];
  warnings?: string[];
  leftOff?: { vm: string; reason: string; displaced: boolean }[];
};

type ProgressLine = {
  at: Instant;
  kind: "NOTE" | "BEGAN" | "DONE" | "FAILED";
  text: string;
  detail: string;
};

type FenceCheck = {
  level: number;
  device: string;
  by: string;
  state: CheckState;
  at: Instant | null;
  detail: string;
  identity?: FenceIdentity | null;
};

type FenceIdentity = {
  proof: "UNPROVEN" | "GUID" | "REAL_FENCE" | "NOT_NEEDED";
};

type FenceRecord = {
  node: string;
  ordered: Instant;
  ended: Instant | null;
  outcome: "UNDER_WAY" | "CONFIRMED" | "FAILED";
  outcomeUnknown?: boolean;
  attempts: number;
  author: string;
  reason: string;
  detail: string;
};

type Dependency = {
  resource: string;
  kind: "AFTER" | "TOGETHER" | "APART";
  on: string;
  mandatory: boolean;
  text: string;
  position: SourcePosition;
};

type Finding = {
  severity: "ERROR" | "WARNING";
  position: SourcePosition;
  message: string;
  expected: string;
  fix: string;
  code?: string | null;
};

type VolumeSnapshot = {
  spec: { id: string; name: string; nodes: string[] };
  created: Instant;
  consistency: "FROZEN" | "CRASH_CONSISTENT" | "STOPPED";
};

type DiskDetails = {
  name: string | null;
  target: string | null;
  source: string;
  bytes: number | null;
  detached: boolean;
};
type SettingDetails = {
  key: string;
  value: string | null;
  standard: string;
  choices: string[];
  meaning: string;
};

type NetworkDetails = { name: string | null; mac: string; bridge: string | null; vlan?: number };

type VmDetails = {
  typed: boolean;
  applied: boolean;
  file: string | null;
  memoryBytes: number | null;
  cpus: number | null;
  disks: DiskDetails[];
  networks: NetworkDetails[];
  volumes: string[];
  settings: SettingDetails[];
  pending: string[];
};

type VmChoices = { servers: ServerChoices[]; fileSystems: string[] };

type OvaSummary = {
  name: string | null;
  description: string;
  memoryBytes: number;
  cpus: number;
  interfaces: { name: string; network: string; mac: string | null }[];
  unused: string[];
};
type OvaState = { id: string; vm: OvaSummary | null; error: ApiError | null };
type PlannedRequest = { request: object; warnings: string[] };

type ServerChoices = {
  node: string;
  hypervisor: string | null;
  bridges: string[];
  volumeGroups: { name: string; freeBytes: number }[];
  problem: string | null;
};

type ManagedVolume = {
  name: string;
  id: string;
  snapshots?: VolumeSnapshot[];
  bytes: number;
  extraDisks?: { bytes: number }[];
  oldReplicaOf?: string;
  files?: { mount: string };
  complete: boolean;
  replicas: { node: string }[];
  verify: { last: { at: Instant; differentBytes: number } | null };
};

type JobStep = { action: string; volume: string; nodes: string[]; disk?: number };

type Job = {
  id: number;
  plan: {
    kind: string;
    volumes: ManagedVolume[];
    steps: JobStep[];
    rollback: JobStep[];
    vm?: { name: string } | null;
    target?: { name: string };
    detail?: { subject?: BackupSubject; name?: string };
  };
  author: string;
  started: Instant;
  state: string;
  position: number;
  percent: number | null;
  canceledBy: string | null;
  result?: { pending?: string[] };
  failures: { node: string | null; cause: string }[];
};

type LibraryImage = {
  name: string;
  format: string;
  bytes: number;
  sha256: string;
  added: Instant;
  copies: string[];
  missing: string[];
  usedBy: string[];
};

type Volume = { resource: string; nodes: string[]; current: string[]; inSync?: boolean };
type Revision = { number: number; at: Instant; author: string; reason: string };

/** The answer to each question, by its path below /v1. */
type Answers = {
  session: Session;
  usage: ClusterUsage;
  "usage/history": UsageHistory;
  "node-usage/history": UsageHistory;
  "migrations/check": { baseline: object; interruptions: string[] };
  "node-console": NodeConsole;
  explain: { answers: Answer[] };
  history: { events: HistoryEvent[]; more: boolean };
  outages: { outages: OutageItem[] };
  progress: { cursor: string; settled: boolean; events: ProgressLine[] };
  "what-if": WhatIf;
  "fence-checks": { checks: FenceCheck[]; warnings?: { text: string; fixes: Fix[] }[] };
  "fence-history": { fencings: FenceRecord[] };
  "why-rebooted": { cause: string; at: Instant | null; verdict: string };
  dependencies: { dependencies: Dependency[]; more: boolean };
  volumes: { volumes: Volume[] };
  config: Revision & { yaml: string };
  "config/revisions": { revisions: Revision[] };
  "config/apply": {
    findings: Finding[];
    diff: string;
    plan: PlanSummary;
    vms?: { name: string; changes: string[]; edited: boolean }[];
    losses?: { kind: string; name: string; text: string }[];
    kept?: { sections: string[]; yaml: string };
  };
  "managed-volumes": {
    volumes: ManagedVolume[];
    vms?: { name: string; spec: { values: Record<string, string> } }[];
  };
  "vms/details": VmDetails;
  "vms/choices": VmChoices;
  backups: { backups: StoredBackup[] };
  "backups/manifest": { manifest: object };
  "jobs/actions": { actions: { action: string; text: string; onOneNode: boolean }[] };
  "node-alerts": {
    recipients: {
      name: string;
      channel: string;
      pending: number;
      delivered: Instant | null;
      failure: string | null;
      result?: string | null;
    }[];
  };
  "node-alerts/test": Answers["node-alerts"];
  "node-facts": { facts: Record<string, string>; log: string[] };
  images: { images: LibraryImage[]; maxBytes: number };
  jobs: { jobs: Job[] };
  "jobs/start": {
    job: Job | null;
    diff: string;
    warnings: string[];
    changes?: { text: string }[];
    preview?: string;
  };
  "images/upload": Answers["jobs/start"];
  ova: OvaState;
  "ova/upload": OvaState;
  "ova/plan": PlannedRequest;
  "jobs/cancel": Job;
  "orders/preview": PlanSummary;
  orders: { cursor: string; text: string };
};

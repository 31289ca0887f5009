// The sizes and the load of VMs and servers. See UsageMessages and ResourceStatus in ha.api.

type VmStatus = {
  lastMigrationPause?: string | null;
  memoryBytes?: number | null;
  cpus?: number | null;
  diskBytes?: number | null;
  address?: string | null;
  description?: string | null;
  replication?: { state: string; text: string } | null;
  ownResources?: string[];
};
type MeasuredLoad = Partial<
  Record<"cpu" | "memory" | "diskRead" | "diskWrite" | "networkIn" | "networkOut", number | null>
>;
type VmUsage = { vm: string; load: MeasuredLoad; addresses: string[] };
type NodeUsage = {
  node: string;
  cpus: number | null;
  memoryBytes: number | null;
  load: MeasuredLoad;
  volumeGroups: { name: string; bytes: number; freeBytes: number }[];
  vms: VmUsage[];
};
type ClusterUsage = {
  servers: NodeUsage[];
  spareMemoryBytes: number | null;
  spareDiskBytes: number | null;
};
type UsageHistory = {
  step: Duration;
  points: { at: Instant; load: MeasuredLoad }[];
  marks: {
    at: Instant;
    kind: "MIGRATION" | "FAILOVER" | "BACKUP";
    vm: string;
    to: string | null;
  }[];
  missing: string[];
};

package ha.model;

/** The cluster format that introduced each feature. Configuration keys have it in their tables. */
public final class Formats {
  /** From this format on, a leader may withdraw a command that it has sent. */
  public static final int WITHDRAWN_ORDERS = 2;

  /** A large cluster uses heartbeat hubs if all its daemons support this format. */
  public static final int HUBS = 4;

  /** Daemons that support this format can read compact heartbeats, which are not JSON. */
  public static final int COMPACT_BEATS = 4;

  /**
   * From this format on, heartbeat gaps are reported and recorded, and the failure detection
   * timeout adapts to them.
   */
  public static final int SILENCES = 4;

  /** From this format on, each node must authenticate with its own key. */
  public static final int NODE_KEYS = 4;

  /** From this format on, the cluster uses the longer default fence delay. */
  public static final int SAFE_FENCE_DELAY = 5;

  /** From this format on, a leader may name its successor. */
  public static final int HANDOVER = 5;

  /** From this format on, resources that keep failing are moved or blocked by default. */
  public static final int FAILURE_LIMITS = 5;

  /** From this format on, the cluster records whether a fence device belongs to its node. */
  public static final int DEVICE_IDENTITY = 5;

  /**
   * From this format on, the configuration may use newer key names. It may also set a short failure
   * detection timeout without setting a lease.
   */
  public static final int NEW_KEY_NAMES = 5;

  /** From this format on, the default lease is derived from the failure detection timeout. */
  public static final int AUTOMATIC_LEASE = 5;

  /** From this format on, the configuration may use the fence agent {@code redfish}. */
  public static final int REDFISH = 5;

  /** From this format on, the whole cluster can be shut down with one request. */
  public static final int CLUSTER_SHUTDOWN = 5;

  /** From this format on, the cluster may use the requests and entries that protect replicas. */
  public static final int REPLICA_SAFETY = 6;

  /** From this format on, the cluster may use typed VMs and record their operations. */
  public static final int TYPED_VMS = 7;

  /** From this format on, the cluster may use the rules that keep one server running alone. */
  public static final int SINGLE_FAILURES = 8;

  /** From this format on, the log may contain tokens and the web console's setting. */
  public static final int TOKENS = 8;

  /** From this format on, two servers may suspend their tie-breaker, and use the keys of ADR 13. */
  public static final int LAST_SERVER = 9;

  /** From this format on, jobs may share a volume, and a scheduled job gives way to a request. */
  public static final int JOB_PRIORITIES = 9;

  /** From this format on, the cluster records damage in the backup repository, and repairs it. */
  public static final int REPOSITORY_CHECKS = 9;

  /** From this format on, a rollback reserves space for the other snapshots. */
  public static final int SNAPSHOT_RESERVATION = 9;

  /** From this format on, the smallest volume is resynchronized first. */
  public static final int RESYNC_BY_SIZE = 9;

  /** From this format on, the cluster may patch and test its servers, and follow changed links. */
  public static final int SERVER_MAINTENANCE = 9;

  /** From this format on, a VM can be cloned or renamed, and its cloud-init disk can change. */
  public static final int VM_CLONES = 9;

  /** From this format on, a move may name only the server on which a new VM starts. */
  public static final int FIRST_SERVER = 9;

  /** From this format on, a token may be limited to named VMs. */
  public static final int VM_TOKENS = 9;

  /** From this format on, the cluster may rehearse a failover. */
  public static final int REHEARSALS = 10;

  /** From this format on, a node may report that its fence disk is unwritable, and refuse NFS 4. */
  public static final int FENCE_DISK_WRITES = 10;

  /** From this format on, a node that leaves in maintenance mode has its Secondaries recorded. */
  public static final int ABSENT_SECONDARIES = 10;

  /** From this format on, the replacement of a server is a job. */
  public static final int REPLACEMENTS = 10;

  /**
   * From this format on, tokens and restored volumes store the IDs of VMs, and a VM can name its
   * new volume.
   */
  public static final int VM_IDS = 10;

  /**
   * From this format on, backups may be differential, and may contain a volume that has neither a
   * file system nor a typed VM.
   */
  public static final int DIFFERENTIAL_BACKUPS = 10;

  /** From this format on, a new Xen HVM guest has a USB tablet and up to four IDE disks. */
  public static final int HVM_DEVICES = 10;

  /** From this format on, a VM may have another UEFI firmware than Debian's. */
  public static final int OTHER_FIRMWARE = 10;

  /** From this format on, the disks of a VM may be files on a file system. */
  public static final int DISK_FILES = 10;

  /** From this format on, the servers may mount the NFS share of the backup repository. */
  public static final int NFS_BACKUPS = 10;

  private Formats() {}
}

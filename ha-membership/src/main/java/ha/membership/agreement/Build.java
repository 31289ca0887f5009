package ha.membership.agreement;

/**
 * What a daemon says of itself, so that an older and a newer one can work together. A
 * <em>format</em> is a number for everything that daemons say to each other and write into the
 * ledger; it grows when something is added that an older daemon could not do without understanding
 * it. Fields that it may overlook need no new one.
 *
 * @param version of the program, for people
 * @param needs oldest format that others have to know to work with it
 * @param knows newest format that it knows
 */
public record Build(String version, int needs, int knows) {
  /** 1: {@code FormatRaised}; the others are named below. */
  public static final int NEWEST = 8;

  /** From this format on a leader may take back what it ordered. */
  public static final int WITHDRAWN_ORDERS = 2;

  /** From this format on definitions may say who may do what. */
  public static final int ACCESS = 3;

  /** Daemons that all know this format beat through hubs, where they are many. */
  static final int HUBS = 4;

  /** Daemons that know this format read beats that are not JSON. */
  public static final int COMPACT_BEATS = 4;

  /** From this format on silences are told and recorded, and the detection follows them. */
  public static final int SILENCES = 4;

  /** From this format on definitions may say who is told when something happens. */
  public static final int ALERTS = 4;

  /** From this format on a node is heard with its own key only. */
  public static final int NODE_KEYS = 4;

  /** From this format on the cluster uses the longer default fence delay. */
  static final int SAFE_FENCE_DELAY = 5;

  /** From this format on a leader may name its successor. */
  static final int HANDOVER = 5;

  /** From this format on resources that keep failing are moved or blocked by default. */
  public static final int FAILURE_LIMITS = 5;

  /** From this format on the cluster records whether a fence device belongs to its node. */
  public static final int DEVICE_IDENTITY = 5;

  /** From this format on a webhook may have a format, a template and headers. */
  public static final int WEBHOOK_FORMATS = 5;

  /**
   * From this format on the configuration may use newer key names, and a short detection without a
   * lease.
   */
  public static final int NEW_KEY_NAMES = 5;

  /** From this format on a lease that is not configured follows the detection. */
  public static final int AUTOMATIC_LEASE = 5;

  /** From this format on the configuration may use the fence agent {@code redfish}. */
  public static final int REDFISH = 5;

  /** From this format on the whole cluster can be shut down with one request. */
  public static final int CLUSTER_SHUTDOWN = 5;

  /** From this format on the cluster may use the requests and entries that protect replicas. */
  public static final int REPLICA_SAFETY = 6;

  /** From this format on the cluster may use typed VMs and record their operations. */
  public static final int TYPED_VMS = 7;

  /** From this format on the cluster may use the rules that keep one server running alone. */
  public static final int SINGLE_FAILURES = 8;

  private static final int OLDEST = 0;

  /** A daemon from before there were formats. */
  static final Build SILENT = new Build("", OLDEST, OLDEST);

  /** This program. */
  public static Build of(String version) {
    return new Build(version, OLDEST, NEWEST);
  }

  /** The same program, held back so that older ones can still take its place. */
  public Build heldAt(int format) {
    return new Build(version, needs, Math.clamp(format, needs, knows));
  }

  /** The same program in a cluster that works in that format. */
  Build in(int format) {
    return new Build(version, Math.max(needs, format), knows);
  }

  /** Whether the other is too old for this one. */
  boolean outdates(Build other) {
    return other.knows < needs;
  }

  @Override
  public String toString() {
    return "had" + (version.isEmpty() ? "" : " " + version);
  }
}

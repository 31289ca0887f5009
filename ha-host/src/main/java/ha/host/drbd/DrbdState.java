package ha.host.drbd;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The state of a DRBD resource in this node's kernel.
 *
 * @param role Primary or Secondary
 * @param suspended why I/O is suspended, such as {@code fencing} or {@code no-data}; otherwise
 *     {@code no}
 * @param single whether this is the only replica of a managed volume
 */
public record DrbdState(
    String resource,
    String role,
    String suspended,
    List<Volume> volumes,
    List<Connection> connections,
    boolean single) {
  public static final String UP_TO_DATE = "UpToDate";
  public static final String CONSISTENT = "Consistent";
  public static final String INCONSISTENT = "Inconsistent";
  public static final String DISKLESS = "Diskless";
  private static final String CONNECTED = "Connected";

  /** Shown as the disk state of an intentionally diskless replica. */
  private static final String CLIENT = "Client";

  private static final String STAND_ALONE = "StandAlone";
  private static final String PRIMARY = "Primary";

  public DrbdState {
    volumes = List.copyOf(volumes);
    connections = List.copyOf(connections);
  }

  public DrbdState(
      String resource,
      String role,
      String suspended,
      List<Volume> volumes,
      List<Connection> connections) {
    this(resource, role, suspended, volumes, connections, false);
  }

  /** Omits the placeholder for the peer. A real connection is never hidden. */
  public DrbdState asSingle() {
    return isConnected()
        ? this
        : new DrbdState(resource, role, suspended, volumes, List.of(), true);
  }

  /**
   * One device of the resource.
   *
   * @param client whether the volume is intentionally diskless on this node
   */
  public record Volume(int number, int minor, String disk, boolean client) {}

  /**
   * The connection to one peer.
   *
   * @param peer the peer's host name; empty if DRBD does not report it
   * @param role the peer's role; Unknown while disconnected
   * @param number the peer's node-id; -1 if DRBD does not report it
   * @param peerDisks the peer's disk state for each volume
   * @param client whether the peer is intentionally diskless, such as a tiebreaker
   */
  public record Connection(
      String peer, int number, String state, String role, List<String> peerDisks, boolean client) {
    public Connection {
      peerDisks = List.copyOf(peerDisks);
    }

    public boolean isConnected() {
      return state.equals(CONNECTED);
    }

    /** True if StandAlone, after a split brain or a manual disconnect. DRBD will not reconnect. */
    public boolean isGivenUp() {
      return state.equals(STAND_ALONE);
    }

    public boolean isPeerPrimary() {
      return role.equals(PRIMARY);
    }

    public String disks() {
      return peerDisks.stream().distinct().collect(Collectors.joining("+"));
    }

    public boolean isPeerUpToDate() {
      return client || peerDisks.stream().allMatch(UP_TO_DATE::equals);
    }
  }

  public boolean isPrimary() {
    return role.equals(PRIMARY);
  }

  public boolean hasPrimaryPeer() {
    return connections.stream().anyMatch(c -> c.isConnected() && c.isPeerPrimary());
  }

  public boolean isSuspended() {
    return !suspended.equals("no");
  }

  /** True if I/O is suspended until the peer is fenced or outdated. */
  public boolean isHeldByFencing() {
    return suspended.contains("fencing");
  }

  /** True if this replica is intentionally diskless. */
  public boolean isClient() {
    return !volumes.isEmpty() && volumes.stream().allMatch(Volume::client);
  }

  public boolean isUpToDate() {
    return !volumes.isEmpty() && volumes.stream().allMatch(v -> v.disk().equals(UP_TO_DATE));
  }

  /** True if every volume has consistent data, which may be old. */
  public boolean isConsistent() {
    return !volumes.isEmpty()
        && volumes.stream()
            .allMatch(v -> v.disk().equals(UP_TO_DATE) || v.disk().equals(CONSISTENT));
  }

  /** True if all replicas are connected and up to date. */
  public boolean isInSync() {
    return (isUpToDate() || isClient())
        && isConnected()
        && connections.stream().allMatch(Connection::isPeerUpToDate);
  }

  /** True if all connections are established. Only a single replica needs none. */
  public boolean isConnected() {
    return (single || !connections.isEmpty())
        && connections.stream().allMatch(Connection::isConnected);
  }

  /** True if any connection is StandAlone. */
  public boolean isGivenUp() {
    return connections.stream().anyMatch(Connection::isGivenUp);
  }

  /** "UpToDate", or "0:UpToDate,1:Diskless" where volumes differ. */
  public String disks() {
    if (volumes.isEmpty()) {
      return "none";
    }
    String first = volumes.getFirst().disk();
    return volumes.stream().allMatch(v -> v.disk().equals(first))
        ? first
        : volumes.stream().map(v -> v.number() + ":" + v.disk()).collect(Collectors.joining(","));
  }

  /** Describes the replica's problems; empty if it is healthy. */
  public String ailments() {
    List<String> all = new ArrayList<>();
    if (!isUpToDate() && !isClient()) {
      all.add("disk " + disks());
    }
    for (Connection c : connections) {
      String peer = c.peer().isEmpty() ? "the peer" : c.peer();
      if (c.isGivenUp()) {
        all.add("connection to " + peer + " is StandAlone");
      } else if (!c.isConnected()) {
        all.add("not connected to " + peer + " (" + c.state() + ")");
      } else if (!c.isPeerUpToDate()) {
        all.add("replica of " + peer + " is " + c.disks());
      }
    }
    if (connections.isEmpty() && !single) {
      all.add("no connection is configured");
    }
    if (isSuspended()) {
      all.add("I/O is suspended: " + suspended);
    }
    return String.join("; ", all);
  }

  /** One line of {@code key=value} pairs, for display and for {@code hactl drbd status}. */
  public String words() {
    String peers =
        connections.stream()
            .map(c ->
                " peer="
                    + (c.peer().isEmpty() ? "?" : c.peer())
                    + ","
                    + c.state()
                    + ","
                    + c.role()
                    + ","
                    + (c.client() ? CLIENT : c.disks()))
            .collect(Collectors.joining());
    return "resource="
        + resource
        + " role="
        + role
        + " disk="
        + (isClient() ? CLIENT : disks())
        + peers
        + (isSuspended() ? " suspended=" + suspended : "");
  }
}

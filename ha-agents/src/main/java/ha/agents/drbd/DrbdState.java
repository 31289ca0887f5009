package ha.agents.drbd;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One resource as the kernel of this node holds it.
 *
 * @param role Primary or Secondary
 * @param suspended why its input and output is held back: {@code fencing}, {@code no-data} …;
 *     {@code no} if it is not
 */
record DrbdState(
    String resource,
    String role,
    String suspended,
    List<Volume> volumes,
    List<Connection> connections) {
  static final String UP_TO_DATE = "UpToDate";
  static final String CONSISTENT = "Consistent";
  static final String INCONSISTENT = "Inconsistent";
  static final String DISKLESS = "Diskless";
  private static final String CONNECTED = "Connected";

  /** In place of a disk's state, where there is to be none. */
  private static final String CLIENT = "Client";

  private static final String STAND_ALONE = "StandAlone";
  private static final String PRIMARY = "Primary";

  DrbdState {
    volumes = List.copyOf(volumes);
    connections = List.copyOf(connections);
  }

  /**
   * One device of the resource.
   *
   * @param client whether it is to have no disk of its own here
   */
  record Volume(int number, int minor, String disk, boolean client) {}

  /**
   * The way to one peer.
   *
   * @param peer the peer's host name; empty where DRBD does not tell
   * @param role of the peer, Unknown while not connected
   * @param number of the peer; -1 where DRBD does not tell
   * @param peerDisks state of the peer's disk for each volume
   * @param client whether the peer is to have no disk, such as one that only breaks ties
   */
  record Connection(
      String peer, int number, String state, String role, List<String> peerDisks, boolean client) {
    Connection {
      peerDisks = List.copyOf(peerDisks);
    }

    boolean isConnected() {
      return state.equals(CONNECTED);
    }

    /** Given up, after a split brain or by hand: it does not come back by itself. */
    boolean isGivenUp() {
      return state.equals(STAND_ALONE);
    }

    boolean isPeerPrimary() {
      return role.equals(PRIMARY);
    }

    String disks() {
      return peerDisks.stream().distinct().collect(Collectors.joining("+"));
    }

    boolean isPeerUpToDate() {
      return client || peerDisks.stream().allMatch(UP_TO_DATE::equals);
    }
  }

  boolean isPrimary() {
    return role.equals(PRIMARY);
  }

  boolean hasPrimaryPeer() {
    return connections.stream().anyMatch(c -> c.isConnected() && c.isPeerPrimary());
  }

  boolean isSuspended() {
    return !suspended.equals("no");
  }

  /** Whether writes wait until it is certain that no other replica is written. */
  boolean isHeldByFencing() {
    return suspended.contains("fencing");
  }

  /** Whether there is to be no data here. */
  boolean isClient() {
    return !volumes.isEmpty() && volumes.stream().allMatch(Volume::client);
  }

  boolean isUpToDate() {
    return !volumes.isEmpty() && volumes.stream().allMatch(v -> v.disk().equals(UP_TO_DATE));
  }

  /** Whether every volume holds data of one moment, be it an old one. */
  boolean isConsistent() {
    return !volumes.isEmpty()
        && volumes.stream()
            .allMatch(v -> v.disk().equals(UP_TO_DATE) || v.disk().equals(CONSISTENT));
  }

  /** Whether all replicas there are hold the same, and new data goes to all. */
  boolean isInSync() {
    return (isUpToDate() || isClient())
        && isConnected()
        && connections.stream().allMatch(Connection::isPeerUpToDate);
  }

  /** Whether there are connections, and all of them stand. */
  boolean isConnected() {
    return !connections.isEmpty() && connections.stream().allMatch(Connection::isConnected);
  }

  /** Whether some connection was given up. */
  boolean isGivenUp() {
    return connections.stream().anyMatch(Connection::isGivenUp);
  }

  /** "UpToDate", or "0:UpToDate,1:Diskless" where volumes differ. */
  String disks() {
    if (volumes.isEmpty()) {
      return "none";
    }
    String first = volumes.getFirst().disk();
    return volumes.stream().allMatch(v -> v.disk().equals(first))
        ? first
        : volumes.stream().map(v -> v.number() + ":" + v.disk()).collect(Collectors.joining(","));
  }

  /** What is not as it should be, for people; empty if nothing is. */
  String ailments() {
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
    if (connections.isEmpty()) {
      all.add("no connection is configured");
    }
    if (isSuspended()) {
      all.add("I/O is suspended: " + suspended);
    }
    return String.join("; ", all);
  }

  /** One line for people and {@code hactl drbd status}: words of the form {@code key=value}. */
  String words() {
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

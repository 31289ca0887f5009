package ha.simulation.drbd;

import static ha.simulation.drbd.ModelDiskState.CONSISTENT;
import static ha.simulation.drbd.ModelDiskState.DISKLESS;
import static ha.simulation.drbd.ModelDiskState.INCONSISTENT;
import static ha.simulation.drbd.ModelDiskState.OUTDATED;
import static ha.simulation.drbd.ModelDiskState.UNKNOWN;
import static ha.simulation.drbd.ModelDiskState.UP_TO_DATE;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The resource in the kernel of one host. Its view of the peer can be out of date. */
public final class ModelReplica {
  /** The server around the kernel. */
  public interface ReplicaHost {
    /** False while the server is off or frozen. */
    boolean isRunning();

    /** Whether a VM or file system has the device open. */
    boolean isOpen();

    /** Starts the fence-peer handler, which reports whether the peer is outdated or off. */
    void fencePeer(Consumer<Boolean> result);

    /** Reports the transient state in which a connection ends, such as {@code Timeout}. */
    void connectionLost(String state);

    /** Called after each step that may have changed the state. */
    void stateChanged();
  }

  final ModelLink link;
  final ReplicaHost host;
  final ModelDisk backing;
  ModelDiskState disk = DISKLESS;
  ModelDiskState peerDisk = UNKNOWN;
  boolean up;
  boolean primary;
  boolean peerPrimary;
  boolean standAlone = true;
  boolean connected;
  boolean twoPrimaries;
  boolean waitsForFencing;
  boolean waitsForData;
  boolean resyncPaused;
  private boolean failedDuringResync;

  /** A promotion waits for the handler. It blocks other changes, and outlives its command. */
  boolean promoting;

  boolean hangs;

  /** A suspended Primary starts its new generation only when it resumes without the peer. */
  boolean owesGeneration;

  /** The generation that the user of the device has last seen. */
  long exposed;

  /** Identifies the connection, so that the answer of an earlier handler is ignored. */
  long session;

  /** The ticks until this side notices a silent peer; 0 while the peer answers. */
  long timeoutTicks;

  ModelReplica(ModelLink link, ReplicaHost host, long generation) {
    this.link = link;
    this.host = host;
    this.backing = new ModelDisk(generation);
  }

  public boolean isUp() {
    return up;
  }

  public boolean isPrimary() {
    return primary;
  }

  public boolean isConnected() {
    return connected;
  }

  public boolean isDiskless() {
    return up && disk == DISKLESS;
  }

  public boolean isInSync() {
    return link.isPassing() && disk == UP_TO_DATE && peerDisk == UP_TO_DATE;
  }

  ModelReplica peer() {
    return link.peerOf(this);
  }

  /** Whether the connection is dead, and this side has not noticed yet. */
  boolean isStalled() {
    if (hangs) {
      return true;
    }
    return connected && (!link.isPassing() || link.isClogged());
  }

  /** Whether this side has writes or resynchronization data for its peer. */
  boolean sendsData() {
    return peerDisk != DISKLESS
        && ((primary && host.isOpen()) || replication().equals("SyncSource"));
  }

  /** Whether this side is Primary and knows of an up-to-date disk. */
  public boolean hasData() {
    return primary && (disk == UP_TO_DATE || peerDisk == UP_TO_DATE);
  }

  /** The writes that a user of the device sees; empty while I/O blocks or fails. */
  public Optional<BitSet> read() {
    return !hasData() || !host.isRunning() || isStalled() || waitsForFencing || waitsForData
        ? Optional.empty()
        : Optional.of((BitSet) (disk == UP_TO_DATE ? this : peer()).backing.writes.clone());
  }

  /** Writes to all reachable disks. Requires that {@link #read} succeeds. */
  public void write(int number) {
    for (ModelReplica side : connected ? List.of(this, peer()) : List.of(this)) {
      if (side.disk != DISKLESS) {
        side.backing.writes.set(number);
      }
    }
  }

  /** The disk returns errors, so DRBD detaches it without updating its metadata. */
  public void failDisk() {
    failedDuringResync |= disk == UP_TO_DATE && peerDisk == INCONSISTENT;
    backing.broken = true;
    change(() -> disk = DISKLESS);
    link.exchange();
  }

  /** Whether this disk has ever failed while it was the source of a resynchronization. */
  public boolean hasFailedDuringResync() {
    return failedDuringResync;
  }

  /** The disk works again, with its old content. It stays detached. */
  public void returnDisk() {
    backing.broken = false;
  }

  /** Removes the resource from the kernel without telling the disk or the peer. */
  public void vanish() {
    hangs = false;
    link.endSession();
    session++;
    disk = DISKLESS;
    peerDisk = UNKNOWN;
    up = false;
    primary = false;
    peerPrimary = false;
    standAlone = true;
    connected = false;
    twoPrimaries = false;
    waitsForFencing = false;
    waitsForData = false;
    resyncPaused = false;
    promoting = false;
    owesGeneration = false;
    exposed = 0;
    host.stateChanged();
  }

  /** Applies a change of the state, and its consequences on this side. */
  void change(Runnable change) {
    boolean wasUnfenced = isUnfenced();
    boolean hadData = hasData();
    ModelDiskState formerPeerDisk = peerDisk;
    change.run();
    waitsForFencing = isUnfenced() && (waitsForFencing || (!wasUnfenced && disk != DISKLESS));
    waitsForData = primary && !hasData() && (waitsForData || hadData);
    boolean alone = (primary || peerPrimary) && (!connected || peerDisk == DISKLESS);
    if (!alone) {
      owesGeneration = false;
    } else if (disk == UP_TO_DATE && backing.bitmap == 0) {
      if (waitsForFencing) {
        owesGeneration |= formerPeerDisk != peerDisk;
      } else {
        startGeneration();
      }
    }
    storeFlags();
    host.stateChanged();
  }

  private boolean isUnfenced() {
    return primary && !connected && !peerDisk.isStale();
  }

  void startGeneration() {
    owesGeneration = false;
    exposed = link.newGeneration();
    if (disk != DISKLESS) {
      backing.bitmap = backing.current;
      backing.current = exposed;
    }
  }

  private void storeFlags() {
    if (disk != DISKLESS) {
      backing.state = disk == UP_TO_DATE ? CONSISTENT : disk;
      backing.primary = primary || (peerPrimary && peerDisk == DISKLESS);
      backing.connected = connected;
      backing.peerOutdated = peerDisk.isStale();
      exposed = backing.current;
    }
  }

  /** DRBD's events report the {@code cause} as the connection state, but only for a moment. */
  void loseConnection(String cause) {
    host.connectionLost(cause);
    loseConnection();
  }

  void loseConnection() {
    link.endSession();
    change(() -> {
      connected = false;
      peerPrimary = false;
      peerDisk = peerDisk.isStale() ? peerDisk : UNKNOWN;
    });
    if (isUnfenced() && disk == UP_TO_DATE) {
      fencePeer(() -> {});
    }
  }

  private void fencePeer(Runnable then) {
    long asked = session;
    host.fencePeer(fenced -> {
      if (asked == session) {
        if (fenced) {
          change(() -> peerDisk = OUTDATED);
        }
        then.run();
      }
    });
  }

  /** The result is known when {@link #promoting} is false again. */
  void promote() {
    if (connected) {
      if ((disk == UP_TO_DATE || peerDisk == UP_TO_DATE) && (!peerPrimary || twoPrimaries)) {
        change(() -> primary = true);
      }
    } else if (isPromotable() && !peerDisk.isStale()) {
      promoting = true;
      fencePeer(this::promoteAlone);
    } else {
      promoteAlone();
    }
  }

  private boolean isPromotable() {
    return disk == UP_TO_DATE || disk == CONSISTENT;
  }

  private void promoteAlone() {
    promoting = false;
    if (isPromotable() && peerDisk.isStale()) {
      change(() -> {
        disk = UP_TO_DATE;
        primary = true;
      });
    }
  }

  boolean attach() {
    boolean otherData =
        (primary || peerPrimary) && peerDisk != UP_TO_DATE && exposed != backing.current;
    if (backing.broken || otherData) {
      return false;
    }
    backing.crashedPrimary |= backing.primary && !waitsForData;
    if (connected) {
      return link.attachConnected(this);
    }
    change(() -> {
      peerDisk = backing.peerOutdated ? OUTDATED : peerDisk;
      disk = backing.state == CONSISTENT && peerDisk == OUTDATED ? UP_TO_DATE : backing.state;
    });
    return true;
  }

  /** A Secondary disconnects cleanly. A Primary refuses if it would lose its only good disk. */
  boolean leave() {
    if (!connected) {
      return true;
    }
    if (peerPrimary && disk == UP_TO_DATE) {
      if (peerDisk != UP_TO_DATE) {
        return false;
      }
      disk = OUTDATED;
      peer().peerDisk = OUTDATED;
    }
    loseConnection();
    peer().loseConnection();
    return true;
  }

  /** The value of {@code replication} in DRBD's events. */
  String replication() {
    if (!connected) {
      return "Off";
    }
    boolean paused = resyncPaused || peer().resyncPaused;
    if (disk == UP_TO_DATE && peerDisk == INCONSISTENT) {
      return paused ? "PausedSyncS" : "SyncSource";
    }
    if (disk == INCONSISTENT && peerDisk == UP_TO_DATE) {
      return paused ? "PausedSyncT" : "SyncTarget";
    }
    return "Established";
  }

  /** The disk completes no request until the next reboot. */
  public void hangDisk() {
    hangs = true;
  }
}

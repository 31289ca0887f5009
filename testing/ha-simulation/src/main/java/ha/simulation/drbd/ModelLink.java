package ha.simulation.drbd;

import static ha.simulation.drbd.ModelDiskState.CONSISTENT;
import static ha.simulation.drbd.ModelDiskState.DISKLESS;
import static ha.simulation.drbd.ModelDiskState.INCONSISTENT;
import static ha.simulation.drbd.ModelDiskState.OUTDATED;
import static ha.simulation.drbd.ModelDiskState.UP_TO_DATE;

import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The connection between two replicas: its timeouts, its handshake and the resynchronization. */
public final class ModelLink {
  /** The interval at which {@link #tick} must be called. */
  public static final Duration TICK = Duration.ofMillis(100);

  private final Dice dice;
  private final BooleanSupplier cable;
  private final ModelReplica first;
  private final ModelReplica second;
  private boolean established;
  private BooleanSupplier dropsData = () -> false;
  private long requestTimeoutTicks;
  private long stalledTicks;
  private long resyncTicks;

  /** Two stopped replicas with equal content. {@code cable} tells whether packets get through. */
  public ModelLink(
      Dice dice,
      BooleanSupplier cable,
      ModelReplica.ReplicaHost one,
      ModelReplica.ReplicaHost other) {
    this.dice = dice;
    this.cable = cable;
    long generation = newGeneration();
    first = new ModelReplica(this, one, generation);
    second = new ModelReplica(this, other, generation);
  }

  /**
   * While {@code fault} is true, the handshake and the pings pass, but no data does.
   *
   * @param requestTimeout {@code timeout} times {@code ko-count}
   */
  public void dropDataWhile(BooleanSupplier fault, Duration requestTimeout) {
    dropsData = fault;
    requestTimeoutTicks = requestTimeout.dividedBy(TICK);
  }

  /** Whether writes or a resynchronization wait on a connection that carries no data. */
  boolean isClogged() {
    return dropsData.getAsBoolean()
        && isPassing()
        && replicas().stream().anyMatch(ModelReplica::sendsData);
  }

  public List<ModelReplica> replicas() {
    return List.of(first, second);
  }

  ModelReplica peerOf(ModelReplica side) {
    return side == first ? second : first;
  }

  long newGeneration() {
    return dice.next() & ~1L;
  }

  private boolean isReachable() {
    return cable.getAsBoolean() && first.host.isRunning() && second.host.isRunning();
  }

  boolean isPassing() {
    return established && isReachable();
  }

  /** Whether both replicas are Primary, although no data passes between them. */
  public boolean hasDisconnectedPrimaries() {
    return first.primary && second.primary && !isPassing();
  }

  void endSession() {
    established = false;
  }

  public void tick() {
    stalledTicks = isClogged() ? stalledTicks + 1 : 0;
    if (stalledTicks > requestTimeoutTicks) {
      ModelReplica sender = first.sendsData() ? first : second;
      // With a full send buffer, DRBD's worker gives up before the request timer does.
      sender.loseConnection(dice.chance(0.5) ? "Timeout" : "NetworkFailure");
      sender.peer().loseConnection("NetworkFailure");
    }
    if (isPassing()) {
      first.timeoutTicks = 0;
      second.timeoutTicks = 0;
      exchange();
      replicas().forEach(this::resynchronize);
      return;
    }
    for (ModelReplica side : replicas()) {
      if (side.connected && side.host.isRunning()) {
        if (side.timeoutTicks == 0) {
          // One ping-timeout, after up to two ping-int.
          side.timeoutTicks = dice.between(10, 70);
        } else if (--side.timeoutTicks == 0) {
          side.loseConnection("NetworkFailure");
        }
      }
    }
    if (isReachable() && isListening(first) && isListening(second) && dice.chance(0.1)) {
      connect();
    }
  }

  private static boolean isListening(ModelReplica side) {
    return !side.standAlone && !side.connected && !side.promoting;
  }

  /** Each side learns the other's state, if the connection works. */
  void exchange() {
    if (!isPassing()) {
      return;
    }
    for (ModelReplica side : replicas()) {
      ModelReplica peer = side.peer();
      if (!side.connected || side.peerDisk != peer.disk || side.peerPrimary != peer.primary) {
        side.change(() -> {
          side.connected = true;
          side.peerDisk = peer.disk;
          side.peerPrimary = peer.primary;
        });
      }
    }
    for (ModelReplica side : replicas()) {
      if (side.disk == DISKLESS && side.peerDisk == UP_TO_DATE) {
        side.exposed = side.peer().backing.current;
      }
    }
  }

  private void connect() {
    for (ModelReplica side : replicas()) {
      ModelReplica peer = side.peer();
      if (side.primary
          && side.disk == DISKLESS
          && peer.disk != DISKLESS
          && side.exposed != peer.backing.current) {
        side.change(() -> side.standAlone = true);
        return;
      }
      if (side.owesGeneration && side.disk != DISKLESS && peer.disk == CONSISTENT) {
        side.startGeneration();
      }
    }
    if (first.twoPrimaries != second.twoPrimaries
        || (first.primary && second.primary && !first.twoPrimaries)
        || !negotiate()) {
      replicas().forEach(side -> side.change(() -> side.standAlone = true));
      return;
    }
    for (ModelReplica side : replicas()) {
      side.session++;
      side.timeoutTicks = 0;
    }
    established = true;
    exchange();
  }

  boolean attachConnected(ModelReplica side) {
    side.disk = side.backing.state;
    if (!negotiate()) {
      side.disk = DISKLESS;
      return false;
    }
    side.change(() -> side.peerDisk = side.peer().disk);
    side.peer().change(() -> side.peer().peerDisk = side.disk);
    return true;
  }

  /** Compares the generations and sets the disk states. Returns false for a split brain. */
  private boolean negotiate() {
    if (first.disk != DISKLESS && second.disk != DISKLESS) {
      Optional<ModelReplica> source = source();
      if (source.isPresent()) {
        ModelReplica target = source.get().peer();
        if (source.get().disk == INCONSISTENT || (target.primary && target.disk == UP_TO_DATE)) {
          return false;
        }
        source.get().backing.replaceBitmap(newGeneration());
        target.backing.current = source.get().backing.bitmap;
        target.backing.bitmap = 0;
        target.disk = INCONSISTENT;
        resyncTicks = dice.between(1, dice.chance(0.3) ? 200 : 20);
      } else if (first.backing.current != second.backing.current) {
        return false;
      }
    }
    // DRBD does this even if the peer has no disk to compare with.
    for (ModelReplica side : replicas()) {
      if (side.disk == CONSISTENT || side.disk == OUTDATED) {
        side.disk = UP_TO_DATE;
      }
    }
    return true;
  }

  /** The first rule that applies to a side makes it the source. The content plays no part. */
  private Optional<ModelReplica> source() {
    boolean same = first.backing.current == second.backing.current;
    boolean crashed = first.backing.crashedPrimary || second.backing.crashedPrimary;
    return Stream.<Predicate<ModelReplica>>of(
            side -> side.disk != INCONSISTENT && side.peer().disk == INCONSISTENT,
            side -> side.backing.descendsFrom(side.peer().backing),
            side -> same && crashed && side.primary,
            side -> same && side.backing.crashedPrimary)
        .flatMap(rule -> replicas().stream().filter(rule))
        .findFirst();
  }

  private void resynchronize(ModelReplica target) {
    if (target.disk != INCONSISTENT
        || target.peerDisk != UP_TO_DATE
        || isClogged()
        || first.resyncPaused
        || second.resyncPaused
        || --resyncTicks > 0) {
      return;
    }
    ModelDisk source = target.peer().backing;
    source.replaceBitmap(0);
    source.crashedPrimary = false;
    target.backing.crashedPrimary = false;
    target.backing.current = source.current;
    target.backing.history = source.history;
    target.backing.writes.clear();
    target.backing.writes.or(source.writes);
    target.change(() -> target.disk = UP_TO_DATE);
    exchange();
  }
}

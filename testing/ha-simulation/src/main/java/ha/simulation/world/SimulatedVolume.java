package ha.simulation.world;

import ha.model.ResourceId;
import ha.model.plan.PlannedAction;
import ha.model.volume.ManagedVolume;
import ha.simulation.drbd.ModelLink;
import ha.simulation.drbd.ModelReplica;
import ha.simulation.drbd.ModelTools;
import ha.simulation.time.Coroutines;
import ha.simulation.time.Dice;
import ha.storage.host.DrbdConfigFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A managed volume with contents, and the VM or file system that writes numbers to it. */
public final class SimulatedVolume implements AutoCloseable {
  /** The counter of acknowledged writes. */
  public static final String WRITES = "acknowledged writes";

  /** The time that the links' probes need to notice a smaller MTU, and to notice its repair. */
  private static final Duration PROBE_DELAY = Duration.ofSeconds(7);

  /** Receives the events that the oracle checks. */
  public interface VolumeObserver {
    /**
     * The user sees {@code content}, after the writes 1 to {@code acknowledged} were acknowledged.
     */
    void read(ReplicaServer server, BitSet content, int acknowledged);

    /** The DRBD agent begins an operation. */
    void operationBegins(ReplicaServer server, PlannedAction.Operation action);
  }

  private final World world;
  private final ManagedVolume volume;
  private final String user;
  private final Dice dice;
  private final VolumeObserver observer;
  private final String configuration;
  private final List<ReplicaServer> servers;
  private final ModelLink link;
  private final Path systemRoot;
  private int acknowledged;
  private long cutUntilNanos;
  private long stallsUntilNanos;
  private long narrowSinceNanos;
  private long narrowUntilNanos;
  private Duration lastWrite = Duration.ZERO;

  SimulatedVolume(
      World world, ManagedVolume volume, String user, Dice dice, VolumeObserver observer) {
    this.world = world;
    this.volume = volume;
    this.user = user;
    this.dice = dice;
    this.observer = observer;
    this.configuration =
        new DrbdConfigFile(volume, false).withFencing("/opt/ha/drbd/" + DrbdConfigFile.HANDLER);
    this.servers =
        volume.nodes().stream()
            .map(node -> new ReplicaServer(world, this, world.machine(node)))
            .toList();
    this.link =
        new ModelLink(dice.split(), this::isCableWorking, servers.getFirst(), servers.getLast());
    link.dropDataWhile(this::dropsData, requestTimeout());
    try {
      systemRoot = Files.createTempDirectory("ha-simulation");
      Files.createDirectories(systemRoot.resolve("sys/module/drbd"));
      Files.writeString(
          Files.createDirectories(systemRoot.resolve("etc/drbd.d")).resolve(volume.name() + ".res"),
          configuration);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    world.timeline().after(ModelLink.TICK, this::tick);
  }

  public ResourceId name() {
    return volume.name();
  }

  /** The resource that writes to the volume. */
  public String user() {
    return user;
  }

  public List<ReplicaServer> servers() {
    return servers;
  }

  Optional<ReplicaServer> on(Machine machine) {
    return servers.stream().filter(server -> server.machine() == machine).findFirst();
  }

  public ModelLink link() {
    return link;
  }

  ModelTools tools(ModelReplica replica) {
    return new ModelTools(replica, volume, configuration);
  }

  Dice dice() {
    return dice;
  }

  Coroutines tasks() {
    return world.tasks();
  }

  VolumeObserver observer() {
    return observer;
  }

  /** The directory with the files that the agent expects below {@code /}. */
  Path systemRoot() {
    return systemRoot;
  }

  /** Whether the service needs this volume, and cannot open it on that machine. */
  boolean prevents(String service, Machine machine) {
    return service.equals(user)
        && on(machine).filter(server -> server.replica().hasData()).isEmpty();
  }

  public Duration sinceLastWrite() {
    return world.timeline().now().minus(lastWrite);
  }

  /** Cuts only the replication link. */
  public void cut(Duration span) {
    cutUntilNanos = Math.max(cutUntilNanos, world.timeline().now().plus(span).toNanos());
  }

  /** The replication link gets a small MTU: DRBD connects, but its writes stall. */
  public void dropLargePackets(Duration span) {
    long now = world.timeline().nowNanos();
    if (!wasNarrowAtLastProbe() && now >= narrowUntilNanos) {
      narrowSinceNanos = now;
    }
    narrowUntilNanos = Math.max(narrowUntilNanos, now + span.toNanos());
  }

  /** Like {@link #dropLargePackets}, but for a cause that the links' probes do not find. */
  public void stallWrites(Duration span) {
    stallsUntilNanos = Math.max(stallsUntilNanos, world.timeline().now().plus(span).toNanos());
  }

  private boolean dropsData() {
    return world.timeline().nowNanos() < Math.max(stallsUntilNanos, narrowUntilNanos);
  }

  boolean isProbeFailing() {
    return wasNarrowAtLastProbe()
        && isCableWorking()
        && servers.stream().allMatch(one -> one.isRunning() && one.machine().daemon().isPresent());
  }

  private boolean wasNarrowAtLastProbe() {
    long probed = world.timeline().nowNanos() - PROBE_DELAY.toNanos();
    return probed >= narrowSinceNanos && probed < narrowUntilNanos;
  }

  private Duration requestTimeout() {
    return Duration.ofMillis(100L * netOption("timeout", 60) * netOption("ko-count", 7));
  }

  private int netOption(String name, int byDefault) {
    Matcher option = Pattern.compile("(?m)^\\s*" + name + " (\\d+);").matcher(configuration);
    return option.find() ? Integer.parseInt(option.group(1)) : byDefault;
  }

  /** Repairs the link and the disks. */
  public void heal() {
    cutUntilNanos = 0;
    stallsUntilNanos = 0;
    narrowUntilNanos = Math.min(narrowUntilNanos, world.timeline().nowNanos());
    link.replicas().forEach(ModelReplica::returnDisk);
  }

  private boolean isCableWorking() {
    Machine one = servers.getFirst().machine();
    Machine other = servers.getLast().machine();
    return world.timeline().nowNanos() >= cutUntilNanos
        && (world.blueprint().hardware().migrationNetwork()
            || (world.network().isOpen(one, other) && world.network().isOpen(other, one)));
  }

  private void tick() {
    link.tick();
    for (ReplicaServer server : servers) {
      if (server.isOpen()) {
        server
            .replica()
            .read()
            .ifPresent(content -> {
              observer.read(server, content, acknowledged);
              server.replica().write(++acknowledged);
              lastWrite = world.timeline().now();
              world.counters().count(WRITES);
            });
      }
    }
    world.timeline().after(ModelLink.TICK, this::tick);
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.walk(systemRoot)) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package ha.storage.simulated;

import ha.host.drbd.DrbdDriver;
import ha.model.secret.ReplicaSecret;
import ha.model.volume.ManagedVolume;
import ha.storage.simulated.SimulatedDrbd.Metadata;
import ha.storage.simulated.SimulatedDrbd.Minor;
import ha.storage.simulated.SimulatedDrbd.Resource;
import ha.storage.simulated.SimulatedLvm.LogicalVolume;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The commands that create, start, resize and stop the DRBD 8.4 resources of two hosts. Replicas
 * connect and resynchronize immediately. One thread must drive both hosts.
 */
public final class SimulatedDrbdSetup implements SimulatedTool {
  private static final int REFUSED = 11;
  private static final Pattern DISK =
      Pattern.compile("(?:volume (\\d+) \\{\\s*)?device /dev/drbd(\\d+);\\s*disk (\\S+);");

  private final SimulatedHost host;
  private final SimulatedDrbd drbd;
  private final SimulatedDrbd peer;

  private SimulatedDrbdSetup(SimulatedHost host, SimulatedHost peer) {
    this.host = host;
    this.drbd = host.drbd;
    this.peer = peer.drbd;
  }

  /** Install it on the peer too. */
  public static SimulatedDrbdSetup installOn(SimulatedHost host, SimulatedHost peer) {
    SimulatedDrbdSetup setup = new SimulatedDrbdSetup(host, peer);
    host.drbd.load("8.4.11");
    host.install(setup, DrbdDriver.ADMIN, DrbdDriver.META);
    host.install(setup, "drbdsetup");
    return setup;
  }

  /** Stops all resources, even those that are in use. */
  public void losePower() {
    drbd.minors().forEach(Minor::detach);
    drbd.resources.clear();
    link();
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    List<String> operands = call.operands();
    switch (call.program()
        + " "
        + (call.program().equals("drbdmeta") ? call.last() : call.verb())) {
      case "drbdmeta create-md" -> createMetadata(backing(operands.get(2)));
      case "drbdmeta apply-al", "drbdadm check-resize" -> {}
      case "drbdadm adjust" -> adjust(call.last());
      case "drbdadm attach" -> adjust(call.last().split("/", 2)[0]);
      case "drbdadm detach" -> drbd.minors(call).forEach(Minor::detach);
      case "drbdadm new-current-uuid" -> skipInitialSync(drbd.minors(call).getFirst());
      case "drbdadm primary" -> promote(drbd.resource(call));
      case "drbdadm secondary" -> {
        requireClosed(drbd.minors(call));
        drbd.resource(call).primary = false;
      }
      case "drbdadm resize" -> resize(call);
      case "drbdsetup down" -> {
        requireClosed(drbd.minors(call));
        drbd.minors(call).forEach(Minor::detach);
        drbd.resources.remove(call.last());
      }
      case "drbdsetup new-minor" ->
          drbd.up(operands.get(1))
              .add(Integer.parseInt(call.last()), Integer.parseInt(operands.get(2)));
      case "drbdsetup attach" -> attach(minor(call), operands.get(2));
      case "drbdsetup secondary" -> requireClosed(List.of(minor(call)));
      case "drbdsetup detach" -> minor(call).detach();
      case "drbdsetup del-minor" -> minor(call).resource.minors.values().remove(minor(call));
      case "drbdadm connect" -> listen(call.last());
      case "drbdadm net-options" ->
          drbd.resource(call).secret = ReplicaSecret.in(call.value("--shared-secret"));
      case "drbdsetup show" -> {
        return options(operands.get(1));
      }
      case "drbdadm disconnect" -> drbd.resource(call).listens = false;
      default -> {
        return drbd.run(call);
      }
    }
    link();
    return "";
  }

  private static void createMetadata(LogicalVolume volume) throws ToolFailure {
    if (volume.attached) {
      throw new ToolFailure(20, "open(" + volume.path() + ") failed: Device or resource busy");
    }
    volume.metadata.exists = true;
    volume.metadata.upToDate = false;
    volume.metadata.ahead = false;
    volume.metadata.bytes = 0;
  }

  private void adjust(String name) throws ToolFailure {
    String self = host.read("/proc/sys/kernel/hostname").orElseThrow().strip();
    String section = drbd.configuration(name).split("\n  on " + self + " ", 2)[1];
    Resource resource = drbd.up(name);
    listen(name);
    for (MatchResult disk : DISK.matcher(section.split("\n  on ", 2)[0]).results().toList()) {
      int volume = disk.group(1) == null ? 0 : Integer.parseInt(disk.group(1));
      int number = Integer.parseInt(disk.group(2));
      if (drbd.minors()
          .anyMatch(used -> used.number == number && !used.resource.equals(resource))) {
        throw new ToolFailure(10, name + ": Failure: (161) Minor or volume exists already");
      }
      Minor minor = resource.add(volume, number);
      if (minor.backing.isEmpty()) {
        attach(minor, disk.group(3));
      }
    }
  }

  private void listen(String name) throws ToolFailure {
    drbd.up(name).secret = secretInFile(name);
    drbd.up(name).listens = true;
  }

  private Optional<ReplicaSecret> secretInFile(String name) throws ToolFailure {
    return ReplicaSecret.in(drbd.configuration(name));
  }

  /** A StandAlone resource has no network options. */
  private String options(String name) {
    return Optional.ofNullable(drbd.resources.get(name))
        .filter(resource -> resource.listens)
        .map(resource -> resource.secret.map(ReplicaSecret::value).orElse(""))
        .map(secret -> "net {\n  shared-secret \"" + secret + "\";\n}\n")
        .orElse("");
  }

  /** A replica that cannot authenticate its peer becomes StandAlone. */
  private static void authenticate(Resource one, Resource other) {
    if (one.listens
        && other.listens
        && !(one.connected && other.connected)
        && !one.secret.equals(other.secret)) {
      one.listens = one.secret.isEmpty();
      other.listens = other.secret.isEmpty();
    }
  }

  private void attach(Minor minor, String path) throws ToolFailure {
    LogicalVolume volume = backing(path);
    if (!volume.metadata.exists || volume.attached) {
      throw new ToolFailure(10, minor.number + ": Failure: cannot attach " + path);
    }
    if (volume.metadata.bytes == 0) {
      volume.metadata.bytes = capacity(volume);
    }
    minor.attach(volume);
  }

  private void skipInitialSync(Minor minor) throws ToolFailure {
    LogicalVolume other = peerBacking(minor).orElseThrow(() -> refusal("(-15) Need a connection"));
    other.metadata.upToDate = true;
    minor.backing.orElseThrow().metadata.upToDate = true;
  }

  private static void promote(Resource resource) throws ToolFailure {
    if (resource.peerPrimary && !resource.allowsTwoPrimaries) {
      throw refusal("(-1) Multiple primaries not allowed by config");
    }
    if (!resource.primary && resource.needsFencing()) {
      throw refusal("(-7) Refusing to be Primary while peer is not outdated");
    }
    if (!resource.minors.values().stream()
        .allMatch(minor -> minor.disk().equals(SimulatedDrbd.UP_TO_DATE))) {
      throw refusal("(-2) Need access to UpToDate data");
    }
    resource.primary = true;
  }

  /** A size limit keeps the current size, which is the only one that the steps ask for. */
  private void resize(ToolCall call) {
    for (Minor minor : call.values("--size").isEmpty() ? drbd.minors(call) : List.<Minor>of()) {
      LogicalVolume own = minor.backing.orElseThrow();
      own.metadata.bytes = Math.min(capacity(own), capacity(peerBacking(minor).orElse(own)));
    }
  }

  private void link() {
    drbd.resources.forEach((name, own) ->
        Optional.ofNullable(peer.resources.get(name)).ifPresent(other -> authenticate(own, other)));
    link(drbd, peer);
    link(peer, drbd);
  }

  private static void link(SimulatedDrbd one, SimulatedDrbd other) {
    one.resources.forEach((name, resource) -> {
      Optional<Resource> remote =
          Optional.ofNullable(other.resources.get(name))
              .filter(found -> found.listens && resource.listens);
      resource.connected = remote.isPresent();
      resource.peerOutdated &= !resource.connected;
      resource.peerPrimary = remote.filter(found -> found.primary).isPresent();
      resource.minors.forEach((volume, minor) -> {
        Optional<Minor> twin = remote.map(found -> found.minors.get(volume));
        minor.peerDisk = twin.map(Minor::disk);
        minor.peerData = new SparseBlocks(0);
        twin.flatMap(found -> found.backing)
            .filter(_ -> minor.backing.isPresent())
            .ifPresent(target -> replicate(minor, target));
      });
    });
  }

  private static void replicate(Minor minor, LogicalVolume target) {
    LogicalVolume source = minor.backing.orElseThrow();
    Metadata own = source.metadata;
    if (own.ahead && target.metadata.ahead) {
      throw new IllegalStateException("split brain on " + minor.path());
    }
    if (own.ahead || (own.upToDate && !target.metadata.upToDate)) {
      target.data.resyncFrom(source.data);
      target.metadata.upToDate = true;
      minor.peerDisk = Optional.of(SimulatedDrbd.UP_TO_DATE);
      minor.resource.generation += 2;
    }
    own.ahead = false;
    target.metadata.bytes = Math.clamp(own.bytes, target.metadata.bytes, capacity(target));
    minor.syncSource = false;
    minor.outOfSyncKib = 0;
    minor.peerData = target.data;
  }

  private Optional<LogicalVolume> peerBacking(Minor minor) {
    return peer.at(minor.path())
        .filter(_ -> minor.resource.connected)
        .flatMap(twin -> twin.backing);
  }

  private static long capacity(LogicalVolume volume) {
    return ManagedVolume.deviceBytes(volume.data.bytes());
  }

  private void requireClosed(List<Minor> minors) throws ToolFailure {
    if (minors.stream().anyMatch(minor -> host.shell.openFiles.containsKey(minor.path()))) {
      throw refusal("(-12) Device is held open by someone");
    }
  }

  private Minor minor(ToolCall call) throws ToolFailure {
    String number = call.operands().get(1);
    return drbd.at("/dev/drbd" + number)
        .orElseThrow(
            () -> new ToolFailure(10, number + ": Failure: (127) Device minor not allocated"));
  }

  private LogicalVolume backing(String path) throws ToolFailure {
    return host.lvm
        .at(path)
        .orElseThrow(
            () -> new ToolFailure(20, "open(" + path + ") failed: No such file or directory"));
  }

  private static ToolFailure refusal(String cause) {
    return new ToolFailure(REFUSED, "State change failed: " + cause);
  }
}

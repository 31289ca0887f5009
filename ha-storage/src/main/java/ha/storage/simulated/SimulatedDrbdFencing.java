package ha.storage.simulated;

import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.host.drbd.DrbdOptions;
import ha.storage.simulated.SimulatedDrbd.Resource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Extends {@link SimulatedDrbdSetup} for the DRBD agent: the fencing policy, two Primaries, and the
 * metadata after a crash. The caller runs the fence-peer handler, and reports its success. One
 * thread at a time may drive both hosts.
 */
public final class SimulatedDrbdFencing implements SimulatedTool {
  private final SimulatedDrbd drbd;
  private final SimulatedDrbd peer;
  private final SimulatedDrbdSetup setup;

  /** The resources that were up at a power loss, and have not been started since. */
  private final Set<String> crashed = new TreeSet<>();

  private SimulatedDrbdFencing(SimulatedHost host, SimulatedHost peer) {
    this.drbd = host.drbd;
    this.peer = peer.drbd;
    this.setup = SimulatedDrbdSetup.installOn(host, peer);
  }

  /** Install it on the peer too. */
  public static SimulatedDrbdFencing installOn(SimulatedHost host, SimulatedHost peer) {
    SimulatedDrbdFencing tool = new SimulatedDrbdFencing(host, peer);
    host.install(tool, DrbdDriver.ADMIN, "drbdsetup");
    host.write("/sys/module/drbd/refcnt", "0\n");
    return tool;
  }

  /** Stops all resources. The peer's Primaries suspend their writes. */
  public void losePower() {
    crashed.addAll(drbd.resources.keySet());
    setup.losePower();
  }

  /** The Primaries whose writes wait for the handler. */
  public List<String> suspended() {
    return drbd.resources.keySet().stream().filter(name -> drbd.up(name).isSuspended()).toList();
  }

  /** True if the resource needs the handler's permission to be promoted or to write. */
  public boolean needsFencing(String name) {
    return drbd.resources.containsKey(name) && drbd.up(name).needsFencing();
  }

  /** The handler has reported that the peer is off or outdated. */
  public void peerIsFenced(String name) {
    if (needsFencing(name)) {
      drbd.up(name).peerOutdated = true;
    }
  }

  /** False while a write to the device would fail or wait. */
  public boolean acceptsWrites(String device) {
    return drbd.at(device)
        .filter(minor -> minor.resource.primary && !minor.resource.isSuspended())
        .isPresent();
  }

  /** The logical volume of an attached device. */
  public Optional<String> backingDevice(String device) {
    return drbd.at(device).flatMap(minor -> minor.backing).map(SimulatedLvm.LogicalVolume::path);
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    switch (call.program() + " " + call.verb()) {
      case "drbdadm up", "drbdadm adjust" -> adjust(call.last());
      case "drbdadm net-options" ->
          bothSides(call.last())
              .forEach(side -> side.allowsTwoPrimaries = call.has("--allow-two-primaries=yes"));
      case "drbdadm resume-io" -> peerIsFenced(call.last());
      // The model has no state Outdated. Inconsistent also prevents a promotion until a resync.
      case "drbdadm outdate" ->
          drbd.minors(call)
              .forEach(
                  minor -> minor.backing.ifPresent(volume -> volume.metadata.upToDate = false));
      case "drbdadm disconnect", "drbdsetup down" -> disconnect(call);
      case "drbdadm get-gi" -> {
        return generations(call);
      }
      case "drbdsetup show" -> {
        return options(call.operands().get(1));
      }
      default -> {
        return setup.run(call);
      }
    }
    return "";
  }

  private void adjust(String name) throws ToolFailure {
    String file = drbd.configuration(name);
    setup.run(new ToolCall(DrbdAction.ADJUST.on(name), ""));
    Resource resource = drbd.up(name);
    resource.fencing = new DrbdDump(file).fenceHandler().isPresent();
    resource.allowsTwoPrimaries = new DrbdOptions(file).allowsTwoPrimaries();
    crashed.remove(name);
  }

  /** In an orderly disconnect, the Secondary outdates itself, so the Primary needs no handler. */
  private void disconnect(ToolCall call) throws ToolFailure {
    List<Resource> sides = bothSides(call.last());
    setup.run(call);
    if (sides.stream().filter(side -> !side.primary).count() == 1 && sides.size() == 2) {
      sides.forEach(side -> side.peerOutdated = side.primary);
    }
  }

  /** The local resource, and the peer's if they are connected. */
  private List<Resource> bothSides(String name) throws ToolFailure {
    Resource own = drbd.resources.get(name);
    if (own == null) {
      throw new ToolFailure(10, name + ": Failure: (158) Unknown resource");
    }
    return own.connected ? List.of(own, peer.up(name)) : List.of(own);
  }

  private String generations(ToolCall call) throws ToolFailure {
    String name = call.last().split("/", 2)[0];
    if (!drbd.resources.containsKey(name)) {
      long disks = new DrbdDump(drbd.configuration(name)).minors().distinct().count();
      return "1111111111111110:0000000000000000:0000000000000004:0000000000000000:1:1:0:%d:0:0:0\n"
          .formatted(crashed.contains(name) ? 1 : 0)
          .repeat((int) disks);
    }
    List<Resource> sides = bothSides(name);
    long newest = sides.stream().mapToLong(side -> side.generation).max().orElseThrow();
    sides.forEach(side -> side.generation = newest);
    return setup.run(call);
  }

  private String options(String name) {
    return drbd.resources.containsKey(name)
        ? "resource %s {\n  net {\n    allow-two-primaries %s;\n  }\n}\n"
            .formatted(name, drbd.up(name).allowsTwoPrimaries ? "yes" : "no")
        : "";
  }
}

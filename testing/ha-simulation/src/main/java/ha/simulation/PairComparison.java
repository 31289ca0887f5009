package ha.simulation;

import ha.api.Order;
import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Injector;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.SharedDisk.WriteFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plays one random sequence of faults on a plain pair and on a pair with an added device, and
 * reports an outage that only the second one has. The manual's page on limits states each
 * exception.
 */
final class PairComparison {
  private static final int STEPS = 4;

  /** Seconds. Both clusters have reacted to any fault after this time. */
  private static final int REACTION = 150;

  private static final int PLAIN_REACTION = 75;
  private static final int WATCHDOG = 32;

  /** Failures that are at most this many seconds apart count as simultaneous. */
  private static final int TOGETHER = 8;

  private static final List<VolumeWorkload> WORKLOADS =
      List.of(VolumeWorkload.VM, VolumeWorkload.SECOND_VM);
  private static final List<String> VMS = WORKLOADS.stream().map(VolumeWorkload::user).toList();

  private enum Step {
    DIES,
    MAINS,
    HANGS,
    SHUTS_DOWN,
    REBOOTS,
    DAEMON_CRASHES,
    SLOW_DISK,
    BMC_DIES,
    LAN_CABLE,
    SWITCH,
    SPLIT,
    SWITCH_WORK,
    VM_CRASHES,
    OWNER_FORCES,
    REPAIR
  }

  private final long seed;
  private final Dice dice;
  private final TwoServers plain;
  private final TwoServers extended;
  private final List<String> story = new ArrayList<>();
  private boolean split;

  PairComparison(long seed, Variant variant, boolean traced) {
    this.seed = seed;
    this.dice = new Dice(seed);
    AddedDevice added =
        dice.pick(
            List.of(
                AddedDevice.WITNESS,
                AddedDevice.WITNESS,
                AddedDevice.FENCE_DISK,
                AddedDevice.OUTLET));
    story.add(added.name());
    plain = new TwoServers(AddedDevice.NONE, "", WORKLOADS, seed, variant, traced);
    extended = new TwoServers(added, "", WORKLOADS, seed, variant, traced);
  }

  Run run() {
    try (plain;
        extended) {
      for (int step = 0;
          step < STEPS && !plain.pacer.isStopped() && !extended.pacer.isStopped();
          step++) {
        disturbDevice();
        play(dice.pick(List.of(Step.values())), dice.chance(0.3));
      }
    }
    TwoServers shown = plain.pacer.isStopped() ? plain : extended;
    return Run.of(seed, shown.world, shown.pacer.verdict());
  }

  private void disturbDevice() {
    plain.stoppedVms.clear();
    extended.stoppedVms.clear();
    if (dice.chance(0.5)) {
      return;
    }
    boolean works = dice.chance(0.4);
    Duration delay = works && dice.chance(0.5) ? dice.millis(500, 9000) : Duration.ZERO;
    note(works ? "device restarts with a disk delay of " + delay : "device dies");
    if (extended.added == AddedDevice.FENCE_DISK && seed % 2 == 0) {
      refuseWrites(works);
      return;
    }
    extended.setDeviceWorks(false);
    if (extended.added == AddedDevice.WITNESS) {
      extended.witness().setDiskDelay(delay);
    }
    pass(TOGETHER);
    extended.setDeviceWorks(works);
    pass(works ? TOGETHER + dice.below(10) : 0);
  }

  /** The NAS keeps answering reads. A slow write takes longer to detect than a dead NAS. */
  private void refuseWrites(boolean recovers) {
    WriteFault fault =
        dice.pick(
            List.of(
                WriteFault.FULL, WriteFault.READ_ONLY, WriteFault.TIMES_OUT, WriteFault.STALLS));
    note("its writes: " + fault);
    extended.world.sharedDisk().setWriteFault(fault);
    pass(2 * TOGETHER);
    if (recovers) {
      extended.world.sharedDisk().setWriteFault(WriteFault.NONE);
    }
  }

  private void play(Step step, boolean onFirst) {
    if (!allWrite(extended)) {
      report("a VM does not write");
      return;
    }
    note(step + (onFirst ? " of web's server" : " of the other server"));
    extended.world.counters().count(Injector.COUNTER_PREFIX + Spelling.of(step));
    Map<String, Machine> hosts = new HashMap<>();
    VMS.forEach(vm -> hosts.put(vm, extended.writers(vm).getFirst()));
    if (new HashSet<>(hosts.values()).size() > 1) {
      extended.world.counters().count("faults with VMs on both servers");
    }
    Duration span = dice.millis(200, 1500);
    for (TwoServers pair : List.of(plain, extended)) {
      pair.writers().stream()
          .findFirst()
          .ifPresent(writer -> inject(pair, step, onFirst ? writer : pair.peerOf(writer), span));
    }
    split |= step == Step.SPLIT;
    pass(WATCHDOG);
    for (int second = WATCHDOG; second < timeLimit(); second++) {
      pass(1);
    }
    hosts.forEach(this::compare);
    if (!allWrite(plain) || !shape(plain).equals(shape(extended))) {
      note("repair");
      repair(plain);
      repair(extended);
      spread();
    }
  }

  /** In seconds since the fault; 0 if nothing is left to wait for. */
  private int timeLimit() {
    if (VMS.stream().anyMatch(this::isDownOnlyWithDevice)) {
      return REACTION;
    }
    return allWrite(plain) ? 0 : PLAIN_REACTION;
  }

  private boolean isDownOnlyWithDevice(String vm) {
    return !plain.writers(vm).isEmpty() && extended.writers(vm).isEmpty();
  }

  private static boolean allWrite(TwoServers pair) {
    return VMS.stream().noneMatch(vm -> pair.writers(vm).isEmpty());
  }

  private void compare(String vm, Machine formerHost) {
    if (isDownOnlyWithDevice(vm)) {
      report(vm + " does not write");
    } else if (!plain.stoppedVms.contains(vm)
        && !plain.writers(vm).isEmpty()
        && extended.stoppedVms.contains(vm)
        && !isFailoverOfIsolatedServer(vm, formerHost)) {
      report(vm + " was stopped");
    }
  }

  /** The added device has fenced a server that was cut off, which is its purpose. */
  private boolean isFailoverOfIsolatedServer(String vm, Machine formerHost) {
    return split
        && !extended.writers(vm).contains(formerHost)
        && !extended.peerOf(formerHost).bmc().answers(formerHost);
  }

  /** The owner spreads the VMs over both servers again. */
  private void spread() {
    for (TwoServers pair : List.of(plain, extended)) {
      String second = VMS.getLast();
      for (Machine shared :
          pair.writers().stream().filter(pair.writers(second)::contains).toList()) {
        Machine empty = pair.peerOf(shared);
        pair.send(
            empty,
            new Order.MigrateOrder(
                new ResourceId(second), Optional.of(empty.name()), Optional.empty(), ""));
        pair.pass(2 * TOGETHER);
      }
    }
  }

  /** Later faults are comparable only if the same parts work in both clusters. */
  private static List<Boolean> shape(TwoServers pair) {
    return pair.writers().stream()
        .flatMap(first -> {
          Machine other = pair.peerOf(first);
          return Stream.of(
              other.isPowered(),
              other.bmc().answers(first),
              first.bmc().answers(other),
              pair.writers(VMS.getLast()).contains(other));
        })
        .toList();
  }

  private void inject(TwoServers pair, Step step, Machine server, Duration span) {
    switch (step) {
      case DIES -> server.breakDown();
      case MAINS -> pair.loseMains(server);
      case HANGS -> server.freeze(Duration.ofDays(1));
      case SHUTS_DOWN -> pair.tryShutDown(server);
      case REBOOTS -> {
        pair.tryShutDown(server);
        pair.boot(server);
      }
      case DAEMON_CRASHES -> server.killDaemon(span.multipliedBy(4));
      case SLOW_DISK -> server.setDiskDelay(span.dividedBy(3));
      case BMC_DIES -> server.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE);
      case LAN_CABLE -> pair.unplugLan(server);
      case SWITCH -> pair.servers().forEach(pair::unplugLan);
      case SPLIT -> pair.split();
      case SWITCH_WORK -> workOnSwitch(pair, server);
      case VM_CRASHES -> pair.writers().forEach(writer -> writer.kill(VolumeWorkload.VM.user()));
      case OWNER_FORCES -> force(pair, server);
      case REPAIR -> repair(pair);
    }
  }

  /** The manual's procedure for a cluster without a direct cable. */
  private void workOnSwitch(TwoServers pair, Machine server) {
    repair(pair);
    pair.send(
        server,
        new Order.MaintenanceOrder(
            Optional.empty(), Optional.empty(), true, Optional.empty(), "new switch"));
    pair.pass(2);
    pair.servers().forEach(pair::unplugLan);
    pair.split();
    pair.pass(WATCHDOG);
    repair(pair);
  }

  /** The owner pulls the plug, and then runs {@code hactl quorum force} on the other server. */
  private static void force(TwoServers pair, Machine off) {
    Machine last = pair.peerOf(off);
    boolean current =
        pair.world.volumes().stream()
            .allMatch(volume ->
                pair.writers(volume.user()).contains(last)
                    || volume.servers().getFirst().replica().isInSync());
    pair.loseMains(off);
    if (!current) {
      return; // The owner does not accept a loss.
    }
    pair.pass(TOGETHER);
    pair.world.observer().vouched(off);
    pair.send(
        last,
        new ServiceCheck(pair.world).leader().isPresent()
            ? new Order.FenceConfirmOrder(off.name(), "unplugged")
            : new Order.LeadAloneOrder(List.of(off.name()), "unplugged"));
  }

  private void repair(TwoServers pair) {
    split = false;
    pair.repairHardware();
    pair.recover(story.toString());
  }

  private void pass(int seconds) {
    plain.pass(seconds);
    extended.pass(seconds);
  }

  private void note(String text) {
    story.add(text);
    extended.world.trace().detail("story", text);
  }

  private void report(String outage) {
    extended
        .pacer
        .verdict()
        .report("ADDED_DEVICE", outage + ", unlike in the plain pair: " + story);
  }
}

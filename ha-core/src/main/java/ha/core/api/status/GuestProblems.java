package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.event.GuestEvents.VmForcedOff;
import ha.model.event.ResourceEvents;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.DiskOverlay;
import ha.model.ledger.FrozenGuest;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reports forced stops, failed thaws and unmerged overlays of VMs. */
public final class GuestProblems {
  private static final Duration FORCED_STOP_SHOWN = Duration.ofHours(24);

  private GuestProblems() {}

  /** See {@link DiskOverlay}. */
  public record VmDiskOutdated(
      ResourceId resource, NodeName node, String uuid, String disk, String overlay, boolean running)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              resource
                  + (running ? " cannot restart or fail over: " : " cannot start: ")
                  + new DiskOverlay(node, uuid, disk, overlay).text())
          .fixes(
              running
                  ? Fix.run("virsh", "blockcommit", uuid, overlay, "--active", "--pivot")
                      .after("when no backup is running, merge the overlay on " + node)
                  : Fix.hactl("start", resource, "--discard-overlay")
                      .after(
                          "merge the overlay on "
                              + node
                              + " with qemu-img commit, or accept the loss of these writes, then"
                              + " run"))
          .subject(disk);
    }
  }

  /** A requested stop has outlasted its timeout, because the guest has not shut down. */
  public record VmShutdownPending(ResourceId resource, NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(resource + " has not finished its shutdown on " + node)
          .next("the cluster keeps waiting, and does not power the guest off")
          .fixes(
              Fix.hactl("vm", "stop", resource, "--force")
                  .after("if the guest hangs or ignores the power button, run"))
          .needsAction(true);
    }
  }

  static List<StatusProblem> pendingShutdowns(Map<NodeName, NodeReport> reports, Instant now) {
    return reports.values().stream()
        .flatMap(report -> report.inFlight().stream())
        .filter(stop ->
            stop.operation().equals("stop")
                && stop.agent().has(AgentTrait.VIRTUAL_MACHINE)
                && stop.since().plus(stop.action().timeout()).isBefore(now))
        .map(InFlight::action)
        .map(stop ->
            StatusProblem.of(
                Severity.WARNING,
                Optional.of(stop.base()),
                Optional.of(stop.node()),
                new VmShutdownPending(stop.base(), stop.node())))
        .toList();
  }

  /** See {@link FrozenGuest}. */
  public record GuestNotThawed(ResourceId vm) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              vm
                  + " may be unable to write: its file systems were frozen for a snapshot or a"
                  + " backup, and its guest agent has not confirmed the thaw")
          .next("the cluster retries the thaw, and does not restart the VM")
          .fixes(
              Fix.hactl("restart", vm).after("if the guest hangs, run"),
              Fix.hactl("vm", "set", vm, "freeze=false").after("to prevent further freezes, run"))
          .needsAction(true);
    }
  }

  static List<StatusProblem> of(Definitions definitions, ClusterRecord record, Instant now) {
    List<ResourceId> vms =
        definitions.primitives().stream()
            .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
            .map(Primitive::id)
            .toList();
    List<StatusProblem> problems = new ArrayList<>();
    for (ResourceId vm : vms) {
      for (DiskOverlay one : DiskOverlay.of(record, vm)) {
        boolean running = !record.outages().nodes(vm).isEmpty();
        problems.add(
            StatusProblem.of(
                running ? Severity.WARNING : Severity.ERROR,
                Optional.of(vm),
                Optional.of(one.node()),
                new VmDiskOutdated(
                    vm, one.node(), one.uuid(), one.disk(), one.overlay(), running)));
      }
    }
    // The problem names no node, so that a migration does not resolve its alert.
    FrozenGuest.running(definitions, record).stream()
        .map(FrozenGuest::vm)
        .distinct()
        .map(vm ->
            StatusProblem.of(
                Severity.ERROR, Optional.of(vm), Optional.empty(), new GuestNotThawed(vm)))
        .forEach(problems::add);
    problems.addAll(forcedStops(vms, record, now));
    return problems;
  }

  private static List<StatusProblem> forcedStops(
      List<ResourceId> vms, ClusterRecord record, Instant now) {
    Map<ResourceId, StatusProblem> latest = new TreeMap<>();
    Instant oldest = now.minus(FORCED_STOP_SHOWN);
    for (HistoryEvent event : record.history()) {
      if (event.at().isBefore(oldest) || event.resource().filter(vms::contains).isEmpty()) {
        continue;
      }
      ResourceId vm = event.resource().get();
      if (event.is(VmForcedOff.class) && event.node().isPresent()) {
        var kind = new VmForcedOff(vm, event.node().get(), event.field("cause"));
        latest.put(
            vm,
            StatusProblem.of(Severity.WARNING, event.resource(), event.node(), kind)
                .withTimes(Optional.of(event.at()), Optional.empty()));
      } else if (latest.containsKey(vm)
          && event.is(ResourceEvents.FailuresCleared.class)
          && !event.author().equals(LedgerEntry.CLUSTER)) {
        latest.remove(vm);
      }
    }
    return List.copyOf(latest.values());
  }
}

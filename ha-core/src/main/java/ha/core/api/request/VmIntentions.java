package ha.core.api.request;

import ha.agents.guest.ConfiguredVm;
import ha.api.Order;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.call.CallResult.ToCommit;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.job.MigrationDetail;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.vm.move.VmMarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records what a person's request means for a later return or automatic balancing of the VMs. */
record VmIntentions(ApiView view, Definitions definitions) {
  ToCommit addTo(ToCommit request, Order order) {
    if (view.format() < MigrationDetail.FORMAT || vms().findAny().isEmpty()) {
      return request;
    }
    List<LedgerEntry> entries = new ArrayList<>(request.entries());
    switch (order) {
      case Order.StandbyOrder standby when standby.on() -> entries.addAll(homes(standby.node()));
      case Order.MigrateOrder move ->
          vmsIn(move.resource())
              .forEach(vm -> {
                entries.addAll(forgetHome(vm));
                entries.addAll(markSource(vm, move.to()));
              });
      case Order.TargetRoleOrder stop when stop.role() == Role.STOPPED ->
          vmsIn(stop.resource()).forEach(vm -> entries.addAll(forgetHome(vm)));
      case Order.CancelOrder _ -> entries.addAll(canceledReturn(request));
      case Order _ -> {}
    }
    return new ToCommit(entries, request.definitions(), request.answer(), request.checkedVms());
  }

  /** A VM that an earlier standby has brought here keeps its first home. */
  private List<LedgerEntry> homes(NodeName node) {
    return vms()
        .filter(vm -> runsOn(vm, node) && !isLeaving(vm, node))
        .filter(vm ->
            definitions.servers().stream()
                .noneMatch(server -> VmMarks.HOME.isSet(vm, server, view.record())))
        .map(vm -> VmMarks.HOME.set(vm, node, view.at()))
        .toList();
  }

  private boolean isLeaving(ResourceId vm, NodeName node) {
    return view.record()
        .override(OperatorOverride.Move.key(vm))
        .filter(fact ->
            fact.override() instanceof OperatorOverride.Move move
                && move.from().equals(Optional.of(node)))
        .isPresent();
  }

  /** Another job would otherwise repeat the move. */
  private List<LedgerEntry> canceledReturn(ToCommit request) {
    return vms()
        .filter(vm ->
            request.entries().stream()
                .anyMatch(entry ->
                    entry instanceof LedgerEntry.OverrideLifted lifted
                        && lifted.key().equals(OperatorOverride.Move.key(vm))))
        .flatMap(vm -> forgetHome(vm).stream())
        .toList();
  }

  private List<LedgerEntry> forgetHome(ResourceId vm) {
    return VmMarks.HOME.clear(vm, view.record(), view.at());
  }

  /** Also deletes the marks of removed VMs. */
  private List<LedgerEntry> markSource(ResourceId vm, Optional<NodeName> target) {
    Optional<NodeName> source =
        view.reports().keySet().stream()
            .filter(node -> runsOn(vm, node) && !target.equals(Optional.of(node)))
            .findFirst();
    if (source.isEmpty()) {
      return List.of();
    }
    List<String> others = vms().filter(one -> !one.equals(vm)).map(ResourceId::value).toList();
    return Stream.concat(
            VmMarks.LEFT.clear(name -> !others.contains(name), view.record(), view.at()).stream(),
            Stream.of(VmMarks.LEFT.set(vm, source.get(), view.at())))
        .toList();
  }

  private boolean runsOn(ResourceId vm, NodeName node) {
    return Optional.ofNullable(view.reports().get(node))
        .filter(report -> InstanceStates.of(report, vm.value()).runs())
        .isPresent();
  }

  /** The resource itself, the VMs of a group, or the VM of a volume. */
  private Stream<ResourceId> vmsIn(ResourceId resource) {
    IndexedDefinitions index = new IndexedDefinitions(definitions);
    List<ResourceId> parts =
        index.primitivesOf(resource).stream()
            .map(part -> index.vmOf(part.id()).orElse(part.id()))
            .toList();
    return vms().filter(parts::contains);
  }

  private Stream<ResourceId> vms() {
    return ConfiguredVm.all(definitions).stream().map(ConfiguredVm::name);
  }
}

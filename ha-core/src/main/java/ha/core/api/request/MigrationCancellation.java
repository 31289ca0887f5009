package ha.core.api.request;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.core.controller.state.FailureRules;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.vm.MigrationProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Asks the source of a running live migration to abort it. */
record MigrationCancellation(ApiView situation, Primitive vm, String author) {

  List<LedgerEntry> entries(String reason) throws Refusal {
    for (Map.Entry<NodeName, SortedMap<String, String>> node :
        situation.record().attributes().entrySet()) {
      Optional<MigrationProgress> running =
          MigrationProgress.of(node.getValue(), vm.id()).filter(MigrationProgress::isRunning);
      if (running.isPresent()) {
        requireStay();
        return entries(node.getKey(), running.get().id(), reason);
      }
    }
    throw new Refusal(
        RequestError.NO_SUCH_REQUEST,
        "no Xen or libvirt migration of '" + vm.id() + "' is running",
        Fix.hactl("status"),
        Fix.advice(
            "to withdraw a migration that is still waiting, end the standby or cancel the move"));
  }

  private List<LedgerEntry> entries(NodeName source, String id, String reason) {
    Instant at = situation.at();
    List<LedgerEntry> entries = new ArrayList<>();
    String attribute = MigrationProgress.cancelAttribute(vm.id());
    entries.add(new LedgerEntry.AttributeChanged(at, source, attribute, Optional.of(id), author));
    String move =
        new OperatorOverride.Move(vm.id(), Optional.empty(), Optional.empty(), Optional.empty())
            .key();
    if (situation.record().override(move).isPresent()) {
      entries.add(new LedgerEntry.OverrideLifted(at, move, author, reason));
    }
    return entries;
  }

  /** An aborted migration is a failed one, which can restart the VM. */
  private void requireStay() throws Refusal {
    OperationKey migration = new OperationKey(vm.id(), "migrate_to", Duration.ZERO);
    if (!FailureRules.reaction(vm, migration, situation.requireLeader(), situation.at())
        .equals(Optional.of("stay"))) {
      throw new Refusal(
          RequestError.MIGRATION_NOT_CANCELABLE,
          "canceling the migration would restart '" + vm.id() + "'",
          Fix.advice("first add this to the resource: operations: {migrate_to: {on-fail: stay}}"));
    }
  }
}

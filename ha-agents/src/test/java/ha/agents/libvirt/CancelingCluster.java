package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AttributeSink;
import ha.agents.Calls;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.vm.GuestShutdown;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.Term;
import ha.model.definition.MigrationSettings;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.model.vm.MigrationProgress;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A cluster that can shut down, or cancel a migration as soon as it reports a remaining time. */
public final class CancelingCluster implements ClusterView {
  public volatile boolean stopRequested;
  volatile boolean cancelOnProgress;
  volatile boolean cutOffOnProgress;
  public volatile Optional<MonoTime> shutdown = Optional.empty();
  public volatile ClusterRecord state = ClusterRecord.EMPTY;
  volatile MigrationSettings migration = MigrationSettings.DEFAULT;
  private final Supplier<Calls> source;

  public CancelingCluster(Supplier<Calls> source) {
    this.source = source;
  }

  @Override
  public Facts facts() {
    return Facts.UNKNOWN;
  }

  @Override
  public Optional<MonoTime> shutdownDeadline() {
    return shutdown;
  }

  @Override
  public Optional<String> recordedAttribute(String name) {
    ResourceId vm = source.get().of(Operation.MIGRATE_TO).resource();
    return MigrationProgress.of(source.get().attributes, vm)
        .filter(progress -> progress.remaining().isPresent())
        .filter(_ ->
            (cancelOnProgress && name.equals(MigrationProgress.cancelAttribute(vm)))
                || (cutOffOnProgress && name.equals(MigrationProgress.cutOffAttribute(vm))))
        .map(MigrationProgress::id);
  }

  @Override
  public MigrationSettings migrationSettings() {
    return migration;
  }

  @Override
  public ClusterRecord record() {
    return state;
  }

  public void commit(LedgerEntry entry) {
    state = state.apply(new Position(Term.NONE, state.position().index() + 1), entry);
  }

  public void requestPowerOff(String vm) {
    var request =
        new OperatorOverride.TargetRole(
            new ResourceId(vm), Role.STOPPED, Optional.empty(), Optional.of(true));
    commit(new LedgerEntry.OverrideSet(Instant.EPOCH, request, "root", ""));
  }

  /** Commits the lasting attributes that an agent requests. */
  AttributeSink lastingAttributes() {
    return new AttributeSink() {
      @Override
      public void order(NodeName node, String name, Optional<String> value, boolean lasting) {
        commit(
            new LedgerEntry.AttributeChanged(
                Instant.EPOCH,
                node,
                lasting ? LastingAttributes.named(name) : name,
                value,
                "agent"));
      }

      @Override
      public void set(String name, Optional<String> value) {}

      @Override
      public void promotionScore(ResourceId resource, Optional<Score> score) {}
    };
  }

  @Override
  public boolean isStopRequested(ResourceId vm, String rule) {
    return stopRequested;
  }

  /** The stop as the executor passes it to the agent. */
  public static AgentCall planned(AgentCall stop, Map<String, String> variables) {
    TreeMap<String, String> environment = new TreeMap<>(variables);
    environment.put(GuestShutdown.RULE, "target-role");
    return new AgentCall(
        stop.resource(),
        stop.agent(),
        stop.operation(),
        stop.interval(),
        stop.parameters(),
        environment,
        stop.timeout(),
        stop.deadline(),
        stop.term(),
        stop.node(),
        stop.migrationSource(),
        stop.migrationTarget(),
        stop.attributes(),
        stop.commands(),
        stop.clock());
  }
}

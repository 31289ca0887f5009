package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.Calls;
import ha.agents.ClusterPicture;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.vm.MigrationProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A cluster that can shut down, or cancel a migration as soon as it reports a remaining time. */
final class CancelingCluster implements ClusterView {
  volatile boolean cancelOnProgress;
  volatile Optional<MonoTime> shutdown = Optional.empty();
  private final Supplier<Calls> source;

  CancelingCluster(Supplier<Calls> source) {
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
  public Optional<ClusterPicture> picture() {
    AgentCall call = source.get().of(Operation.MIGRATE_TO);
    return MigrationProgress.of(source.get().attributes, call.resource())
        .filter(progress -> cancelOnProgress && progress.remaining().isPresent())
        .map(progress -> Map.of(MigrationProgress.cancelAttribute(call.resource()), progress.id()))
        .map(own ->
            new TreeMap<NodeName, SortedMap<String, String>>(
                Map.of(call.node(), new TreeMap<>(own))))
        .map(all -> new ClusterPicture(new TreeMap<>(), Optional.empty(), true, all, List.of()));
  }
}

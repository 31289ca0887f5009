package ha.agents.libvirt;

import ha.agents.Calls;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.vm.MigrationProgress;
import java.util.Optional;
import java.util.function.Supplier;

/** A cluster that can shut down, or cancel a migration as soon as it reports a remaining time. */
public final class CancelingCluster implements ClusterView {
  volatile boolean cancelOnProgress;
  public volatile Optional<MonoTime> shutdown = Optional.empty();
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
        .filter(progress -> cancelOnProgress && progress.remaining().isPresent())
        .filter(_ -> name.equals(MigrationProgress.cancelAttribute(vm)))
        .map(MigrationProgress::id);
  }
}

package ha.daemon.runtime.check;

import ha.agents.drbd.DeviceHolders;
import ha.agents.drbd.DeviceHolders.DeviceHolder;
import ha.agents.guest.ConfiguredVm;
import ha.api.Replica;
import ha.core.api.config.JobFeatures;
import ha.core.api.status.VolumeHeldOpen;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.Events2;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.jobs.JobLocks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.storage.host.StorageHost;
import ha.storage.plan.VolumeJobs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Reports everything other than its VM that has opened a VM's volume on this node. */
final class HeldVolumeCheck implements PeriodicCheck<Map<ResourceId, String>> {
  /** The first cluster format in which every leader knows the report. */
  private static final int FORMAT = 11;

  /** The search for processes costs much more than the rest, so it runs once a minute. */
  private static final int RUNS_PER_SEARCH = 4;

  private final NodeName self;
  private final BiConsumer<String, Optional<String>> attributes;

  // Used by one run at a time.
  private int runsUntilSearch;
  private Map<ResourceId, String> reported = Map.of();

  private HeldVolumeCheck(NodeName self, BiConsumer<String, Optional<String>> attributes) {
    this.self = self;
    this.attributes = attributes;
  }

  /** {@code attributes} sets or removes an attribute of this node. */
  static void schedule(
      NodeName self,
      StorageHost host,
      Path root,
      DaemonTasks tasks,
      BiConsumer<String, Optional<String>> attributes) {
    var check = new HeldVolumeCheck(self, attributes);
    var _ =
        new ReadinessTask<>(
            check,
            tasks,
            state -> state.format() >= FORMAT,
            state -> new CheckedServer(self, host, root, state),
            held -> check.report(held.orElse(Map.of())));
  }

  @Override
  public boolean appliesTo(CoreSnapshot state) {
    SortedMap<String, String> own = state.record().attributes().get(self);
    return own != null
        && !own.subMap(Replica.PREFIX, Replica.PREFIX + Character.MAX_VALUE).isEmpty();
  }

  @Override
  public Optional<Map<ResourceId, String>> withoutResult(CheckedServer server, IOException cause) {
    return Optional.of(reported);
  }

  @Override
  public Optional<Map<ResourceId, String>> run(CheckedServer server)
      throws IOException, InterruptedException {
    Map<ResourceId, String> primaries = primaries(server.state());
    if (primaries.isEmpty()) {
      return Optional.empty();
    }
    DeviceHolders holders = new DeviceHolders(server.root());
    List<DeviceHolder> all = new ArrayList<>(holders.inKernel());
    if (--runsUntilSearch <= 0) {
      List<DeviceHolder> processes = holders.foreignProcesses();
      runsUntilSearch = processes.isEmpty() ? RUNS_PER_SEARCH : 0;
      all.addAll(processes);
    }
    if (all.isEmpty()) {
      return Optional.empty();
    }
    String states = server.query(DrbdDriver.states());
    Map<ResourceId, String> held = new TreeMap<>();
    try {
      primaries.forEach((volume, name) ->
          Events2.read(name, states)
              .map(state -> DeviceHolders.of(state, all))
              .filter(found -> !found.isEmpty())
              .ifPresent(found -> held.put(volume, DeviceHolders.text(found))));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    return Optional.of(held).filter(found -> !found.isEmpty());
  }

  /** DRBD's name for each promoted volume of a VM. A job opens the volume that it changes. */
  private Map<ResourceId, String> primaries(CoreSnapshot state) {
    Map<ResourceId, String> names = new TreeMap<>();
    JobLocks locks = new JobLocks(JobFeatures.ALL, state.record().jobs());
    for (ResourceId volume : volumesOfVms(state.definitions().orElseThrow())) {
      Replica.of(state.record().attributes(), volume, self)
          .filter(replica -> replica.isPrimary() && !replica.device().isEmpty())
          .filter(_ -> locks.changer(VolumeJobs.LOCK, volume).isEmpty())
          .ifPresent(replica -> names.put(volume, replica.device()));
    }
    return names;
  }

  private static List<ResourceId> volumesOfVms(Definitions definitions) {
    return MigrationVolumes.of(definitions).entrySet().stream()
        .filter(owned -> ConfiguredVm.named(definitions, owned.getValue()).isPresent())
        .map(Map.Entry::getKey)
        .toList();
  }

  private void report(Map<ResourceId, String> held) {
    if (!held.equals(reported)) {
      reported.keySet().stream()
          .filter(volume -> !held.containsKey(volume))
          .forEach(volume -> attributes.accept(VolumeHeldOpen.attribute(volume), Optional.empty()));
      held.forEach((volume, holders) ->
          attributes.accept(VolumeHeldOpen.attribute(volume), Optional.of(holders)));
      reported = held;
    }
  }
}

package ha.simulation.commands;

import ha.api.Endpoints;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.core.api.config.JobFeatures;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.simulated.SimulatedFileSystem;
import ha.storage.simulated.SimulatedHost;
import ha.vm.simulated.SimulatedDomain;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two servers with their leader. It places the VMs in a simple way, and drives the jobs. */
final class CommandCluster {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final int KEPT_BACKUPS = 2;
  static final ResourceId MOUNT = new ResourceId("images");

  /** The fence devices' user has the name of a VM. */
  private static final String YAML =
      """
      cluster: {name: ha}
      nodes:
        alice: {links: [10.0.1.1], fence: [alice-bmc]}
        bob: {links: [10.0.1.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
      resources:
        images:
          agent: filesystem
          with: {device: /dev/sdc, directory: /srv/images, type: ocfs2}
          clone: {interleave: true}
      backup:
        repository: /mnt/nas
        differential-days: 30
        keep-last: %d
        keep-daily: 0
        keep-weekly: 0
        keep-monthly: 0
      """
          .formatted(KEPT_BACKUPS);

  /** The turns that two servers need for the longest step in which they wait for each other. */
  private static final int MAX_TURNS = 8;

  final List<CommandServer> servers;
  final CommandLeader leader;
  final SimulatedFileSystem images = new SimulatedFileSystem("/srv/images", "ocfs2", 500L << 30);

  /** The volumes whose guests the cluster has shut down. */
  final Set<String> stoppedGuests = new TreeSet<>();

  boolean hasLostPower;

  private final Map<SimulatedDomain, ResourceId> guestVolumes = new HashMap<>();
  private final Thread owner = Thread.currentThread();
  private Optional<OwnerCommand.PowerLoss> powerLoss = Optional.empty();
  private int elapsed;
  private boolean electionDue;

  CommandCluster(MemoryRepository repository, Supplier<Instant> clock, Path files) {
    SimulatedHost first = new SimulatedHost();
    SimulatedHost second = new SimulatedHost();
    servers =
        List.of(
            new CommandServer(ALICE, "10.0.1.1", first, second, repository, files),
            new CommandServer(BOB, "10.0.1.2", second, first, repository, files));
    leader = new CommandLeader(YAML, servers, clock);
    for (CommandServer server : servers) {
      server.host.mount(Optional.of(images));
      var _ =
          server.host.intercept((_, command) -> {
            // A step's other threads run at no fixed time.
            if (Thread.currentThread().equals(owner)) {
              tick();
            }
            if (server.isOff()) {
              throw new InterruptedException();
            }
            return command.run();
          });
    }
    place();
  }

  CommandServer server(NodeName name) {
    return servers.get(name.equals(ALICE) ? 0 : 1);
  }

  /** DRBD detaches a disk that returns errors. */
  void failDisk(NodeName node, ManagedVolume volume) {
    volume.disks().forEach(disk -> server(node).succeeds(DrbdDriver.detach("" + disk.minor())));
    leader.probe();
  }

  /** For a disk that was not replaced. */
  void attachAgain(NodeName node, ManagedVolume volume) {
    if (server(node).volumes.contains(volume.name())) {
      server(node).succeeds(DrbdAction.ADJUST.on(volume.name().value()));
    }
  }

  private void tick() {
    if (powerLoss.filter(loss -> elapsed++ >= loss.after()).isPresent()) {
      server(powerLoss.get().server()).losePower();
      powerLoss = Optional.empty();
      hasLostPower = true;
      electionDue = true;
    }
  }

  /** Runs a job to its end, after which both servers are on. */
  Job finish(long id, Optional<OwnerCommand.PowerLoss> loss) {
    powerLoss = loss;
    elapsed = 0;
    for (int turns = 0; job(id).state().isActive(); ) {
      Job before = job(id);
      tick();
      place();
      takeTurn(before, turns > MAX_TURNS);
      turns = job(id).equals(before) ? turns + 1 : 0;
      if (turns == MAX_TURNS && bootServers()) {
        turns = 0;
      } else if (turns > 100) {
        throw new BrokenRule("liveness", "the job hangs at: " + before.step().orElseThrow().text());
      }
    }
    powerLoss = Optional.empty();
    place();
    var _ = bootServers();
    servers.stream().filter(_ -> hasLostPower).forEach(this::checkSnapshots);
    return job(id);
  }

  private Job job(long id) {
    return leader.record().job(id).orElseThrow();
  }

  private void takeTurn(Job job, boolean patient) {
    if (job.waitingFor().isEmpty()) {
      var _ = report(job, leader.self(), new StepOutcome.StepReady());
    }
    for (NodeName node : job.waitingFor()) {
      CommandServer server = server(node);
      if (server.isOff()) {
        var _ = report(job, leader.self(), new StepOutcome.StepWatched());
      } else if (report(job, node, new StepOutcome.StepReady()) == StepVerdict.PROCEED) {
        StepOutcome outcome = server.run(job, patient);
        if (electionDue) {
          place();
        }
        if (!server.isOff() && !(outcome instanceof StepOutcome.StepInterrupted)) {
          var _ = report(job, node, outcome);
        }
      }
    }
  }

  private StepVerdict report(Job job, NodeName from, StepOutcome outcome) {
    String report = Json.text(new StepReport(job.stepId(), outcome));
    return CommandServer.unchecked(
            () -> leader.call(Endpoints.REPORT_STEP, report, Job.DAEMON + from))
        .verdict();
  }

  private boolean bootServers() {
    List<CommandServer> off = servers.stream().filter(CommandServer::isOff).toList();
    for (CommandServer server : off) {
      server.boot();
      electionDue = true;
      place();
    }
    return !off.isEmpty();
  }

  private void checkSnapshots(CommandServer server) {
    server.checkSnapshots(
        leader.record(),
        lost ->
            CommandServer.unchecked(
                () -> JobFeatures.ALL.start(new JobRequest(lost, false, ""), leader)));
  }

  /** Stops and starts the volumes and the VMs, in place of the scheduler and the agents. */
  void place() {
    Optional<OwnerCommand.PowerLoss> pending = powerLoss;
    powerLoss = Optional.empty();
    if (electionDue) {
      electionDue = false;
      leader.beginTerm();
    }
    List<CommandServer> online = servers.stream().filter(server -> !server.isOff()).toList();
    Set<ResourceId> volumes = wantedVolumes();
    List<VmRecord> vms = leader.record().vms().stream().filter(vm -> mayRun(vm, volumes)).toList();
    online.forEach(server -> stopUnwanted(server, vms, volumes));
    volumes.forEach(volume -> startVolume(volume, online));
    for (VmRecord vm : vms) {
      for (CommandServer server : online) {
        boolean hasFiles = vm.spec().fileSystem().isPresent();
        boolean isChosen =
            hasFiles
                ? server.equals(
                    online.get(Math.floorMod(vm.volume().value().hashCode(), online.size())))
                : server.isPrimary(vm.volume());
        if (isChosen && online.stream().noneMatch(any -> hasGuest(any, vm.volume()))) {
          server.start(vm);
          guestVolumes.put(server.guests().getLast(), vm.volume());
          server.updateOpenFiles();
        }
      }
    }
    leader.probe();
    powerLoss = pending;
  }

  private Set<ResourceId> wantedVolumes() {
    return leader.definitions().resources().values().stream()
        .flatMap(top ->
            top.primitives().stream().map(part -> part.id()).filter(_ -> !isStopped(top.id())))
        .filter(id ->
            leader.record().volume(id).filter(one -> one.complete() && !one.hasFiles()).isPresent())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean mayRun(VmRecord vm, Set<ResourceId> volumes) {
    return leader.definitions().vms().containsKey(vm.name())
        && (volumes.contains(vm.volume()) || vm.spec().fileSystem().isPresent())
        && !isStopped(vm.name())
        && leader.record().volume(vm.volume()).orElseThrow().halfWritten().isEmpty();
  }

  private boolean isStopped(ResourceId resource) {
    return overrides(OperatorOverride.TargetRole.class)
        .anyMatch(role -> role.resource().equals(resource) && role.role() == Role.STOPPED);
  }

  private <T> Stream<T> overrides(Class<T> type) {
    return leader.record().overrides().stream()
        .map(ClusterRecord.OverrideFact::override)
        .filter(type::isInstance)
        .map(type::cast);
  }

  private void stopUnwanted(CommandServer server, List<VmRecord> vms, Set<ResourceId> volumes) {
    for (SimulatedDomain guest : server.guests()) {
      if (vms.stream()
          .noneMatch(vm -> vm.name().value().equals(guest.name) && vm.uuid().equals(guest.uuid))) {
        server.stop(guest);
        stoppedGuests.add(volumeOf(guest).value());
      }
    }
    server.updateOpenFiles();
    server.volumes.removeIf(
        volume -> !volumes.contains(volume) && server.succeeds(DrbdDriver.down(volume.value())));
  }

  private void startVolume(ResourceId volume, List<CommandServer> online) {
    for (CommandServer server : online) {
      if (!server.volumes.contains(volume)
          && server.succeeds(DrbdAction.ADJUST.on(volume.value()))) {
        server.volumes.add(volume);
      }
    }
    List<CommandServer> running =
        online.stream().filter(server -> server.volumes.contains(volume)).toList();
    if (running.isEmpty() || running.stream().anyMatch(server -> hasGuest(server, volume))) {
      return;
    }
    CommandServer primary =
        overrides(OperatorOverride.Move.class)
            .filter(move -> move.resource().equals(volume))
            .flatMap(move -> move.to().map(this::server).filter(running::contains).stream())
            .findFirst()
            .or(() -> running.stream().filter(server -> server.isPrimary(volume)).findFirst())
            .orElseGet(() -> running.get(Math.floorMod(volume.value().hashCode(), running.size())));
    if (!primary.isPrimary(volume)) {
      running.forEach(server -> server.succeeds(DrbdAction.SECONDARY.on(volume.value())));
      primary.succeeds(DrbdAction.PRIMARY.on(volume.value()));
    }
  }

  private boolean hasGuest(CommandServer server, ResourceId volume) {
    return server.guests().stream().map(this::volumeOf).anyMatch(volume::equals);
  }

  private ResourceId volumeOf(SimulatedDomain guest) {
    return Objects.requireNonNull(guestVolumes.get(guest));
  }
}

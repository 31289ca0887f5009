package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.command.Following;
import ha.agents.libvirt.DomainStatus.Active;
import ha.agents.vm.MigrationLimit;
import ha.agents.vm.MigrationWatch;
import ha.agents.vm.VmParameters;
import ha.host.domain.BufferedDisks;
import ha.host.libvirt.DomainState.Phase;
import ha.host.libvirt.LibvirtDriver;
import ha.host.libvirt.LibvirtMigration;
import ha.host.libvirt.LifecycleEvent;
import ha.model.MonoTime;
import ha.model.definition.MigrationSettings;
import ha.model.system.PrivateFiles;
import ha.model.xml.InvalidXmlException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A live migration, run on the source.
 *
 * <p>If the connection breaks at the very end, libvirt resumes the domain on the source although
 * the target may have it too. The domain therefore arrives paused ({@code --suspend}), and runs on
 * the target only after the source's QEMU has exited. Until then, resuming the source is safe.
 */
final class LiveMigration {
  private static final Logger LOG = LoggerFactory.getLogger(LiveMigration.class);
  private static final Duration POLL = Duration.ofMillis(200);

  /** The limit for a command while the guest may be paused. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private static final Duration PORT_TIMEOUT = Duration.ofSeconds(10);

  private final AgentCall call;
  private final ManagedDomain domain;
  private final String uuid;
  private final String host;
  private final Virsh source;
  private final Virsh target;
  private final MigrationWatch watch;
  private final MigrationJob job;
  private final LibvirtMigration commands;
  private final MigrationSettings settings;
  private final Optional<NativeTransport> nativeTransport;
  private final boolean paused;
  private volatile Optional<MonoTime> suspended = Optional.empty();
  private Optional<Duration> pause = Optional.empty();

  /** The files that become {@link BufferedDisks} on the target. */
  private List<String> unsafeFiles = List.of();

  LiveMigration(
      AgentCall call,
      ManagedDomain domain,
      MigrationTunnels tunnels,
      ClusterView cluster,
      boolean paused,
      MigrationLimit limit) {
    this.paused = paused;
    this.call = call;
    this.watch = new MigrationWatch(call, cluster, limit);
    this.domain = domain;
    this.uuid = domain.uuid().orElseThrow();
    this.host = tunnels.host();
    this.source = Virsh.local(call);
    this.commands = source.driver().migration(uuid);
    this.job = new MigrationJob(source, uuid, tunnels);
    this.settings = cluster.migrationSettings();
    this.nativeTransport = NativeTransport.to(host, settings);
    this.target =
        new Virsh(
            call,
            new LibvirtDriver(
                VmParameters.migrationUri(call.parameter(VmParameters.MIGRATION_URI), host)),
            Virsh.LOCAL_RESPONSE_TIMEOUT.plus(call.share(10, Duration.ofMinutes(1))));
  }

  AgentResult run(QemuProcesses processes, Path scratch) throws InterruptedException {
    AgentResult result;
    try (Following _ = source.followEvents(uuid, this::onEvent)) {
      result = watch.run(() -> migrate(processes, scratch), job);
    }
    pause.ifPresent(watch::reportPause);
    return result;
  }

  private void onEvent(LifecycleEvent event) {
    if (suspended.isEmpty() && event.isPause()) {
      suspended = Optional.of(call.clock().now());
    }
  }

  private AgentResult migrate(QemuProcesses processes, Path scratch) throws InterruptedException {
    List<String> problems =
        watch.unlessCutOff(() -> problems(scratch)).orElse(List.of(MigrationWatch.CUT_OFF));
    if (!problems.isEmpty()) {
      return AgentResult.failed(
          "the migration was not started, and the domain keeps running on this node; on "
              + host
              + ": "
              + String.join("; ", problems));
    }
    ResumeConnection connection = new ResumeConnection(target, Path.of(scratch + ".pipe"));
    try {
      connection.open();
      return move(processes, connection, scratch);
    } finally {
      connection.close();
    }
  }

  private AgentResult move(QemuProcesses processes, ResumeConnection connection, Path scratch)
      throws InterruptedException {
    boolean seen = processes.of(domain).known().filter(qemu -> !qemu.isEmpty()).isPresent();
    AgentResult result =
        AgentResult.inOrder(this::activateDisks, this::prepare, () -> transfer(scratch));
    // libvirt normally ends QEMU itself. The paused guest then need not wait for more queries.
    boolean exited =
        result instanceof AgentResult.Ok
            && seen
            && processes.of(domain).known().filter(List::isEmpty).isPresent();
    if (!exited) {
      DomainStatus status = source.within(MAX_PAUSE).status(domain);
      if (!(result instanceof AgentResult.Ok) || status.is(Phase.RUNNING)) {
        return rollBack(result.reason());
      }
      result = new DomainStop(call, domain, processes, false).destroy(status);
    } else {
      // A late flush of the source's swtpm could overwrite what the resumed guest writes.
      result = new Swtpm(call, uuid).stop();
    }
    // Shortens the pause. If this fails, migrate_from resumes the domain.
    if (result instanceof AgentResult.Ok
        && !paused
        && watch.unlessCutOff(() -> connection.resume(uuid)).orElse(false)) {
      pause = suspended.map(call.clock().now()::since);
    }
    return result;
  }

  /**
   * After a migration, QEMU activates its disks only when the guest is resumed. QEMU 7.2 aborts if
   * it has to migrate with inactive disks.
   */
  private AgentResult activateDisks() throws InterruptedException {
    return paused
        ? AgentResult.inOrder(
            () -> source.run(source.driver().resume(uuid)).result("virsh"),
            () -> source.run(source.driver().pause(uuid)).result("virsh"))
        : AgentResult.OK;
  }

  private List<String> problems(Path scratch) throws InterruptedException {
    List<String> problems;
    try {
      DomainXml running = DomainXml.parse(job.inspect());
      unsafeFiles = running.directFilesOnOcfs2();
      problems =
          new TargetCheck(source, target, running, scratch)
              .problems(domain, VmParameters.checksMemory(call));
    } catch (InvalidXmlException e) {
      return List.of("nothing was checked, because virsh dumpxml failed on this node");
    }
    // The target has answered by now, so only a firewall can keep the ports from answering.
    return problems.isEmpty()
        ? nativeTransport
            .flatMap(transport -> transport.problem(PORT_TIMEOUT))
            .map(problem -> List.of(problem + "; " + NativeTransport.FIREWALL_FIX))
            .orElse(problems)
        : problems;
  }

  private AgentResult prepare() throws InterruptedException {
    return source
        .run(
            source.driver().sequence(job.setLimits(settings.bandwidth()), commands.setMark(paused)))
        .result("virsh");
  }

  /** The XML is dumped only now, because it must include the migration mark. */
  private AgentResult transfer(Path scratch) throws InterruptedException {
    if (unsafeFiles.isEmpty()) {
      return transfer(Optional.empty());
    }
    Optional<String> xml = source.read(source.driver().portableXml(uuid));
    if (xml.isEmpty()) {
      return AgentResult.failed("virsh dumpxml failed on this node");
    }
    try {
      PrivateFiles.replace(scratch, BufferedDisks.in(xml.get(), unsafeFiles));
    } catch (IOException | InvalidXmlException e) {
      return AgentResult.failed("cannot write the XML for the target: " + e.getMessage());
    }
    return transfer(Optional.of(scratch));
  }

  /** A tunneled transfer uses the libvirt connection, so it is encrypted like that connection. */
  private AgentResult transfer(Optional<Path> xml) throws InterruptedException {
    Duration forRollback = call.share(3, Duration.ofMinutes(1));
    MonoTime deadline = call.clock().now().plus(call.remaining().minus(forRollback));
    List<String> words =
        commands.start(target.driver(), nativeTransport.map(NativeTransport::target), xml);
    LOG.info(
        "migrating {} to {}, transport: {}",
        call.resource(),
        host,
        nativeTransport.isPresent()
            ? "unencrypted TCP in the private network"
            : "tunnel through the libvirt connection");
    AgentResult result = source.runUntil(deadline, words).result("virsh");
    // A firewall that rejects connections passes the port test.
    return nativeTransport.isPresent() && result instanceof AgentResult.Failed
        ? AgentResult.failed(
            result.reason() + "; if the connection was refused, " + NativeTransport.FIREWALL_FIX)
        : result;
  }

  private AgentResult rollBack(String error) throws InterruptedException {
    DomainStatus status = abort();
    Optional<DomainStatus> copy = watch.unlessCutOff(() -> target.within(MAX_PAUSE).status(domain));
    if (copy.filter(there -> there.is(Phase.RUNNING)).isPresent()) {
      return new AgentResult.Unknown(
          "migration failed (" + error + "), but the domain is running on " + host);
    }
    if ((status.is(Phase.PAUSED) && !paused) || status.is(Phase.CHANGING)) {
      source.run(source.driver().resume(uuid));
      status = source.status(domain);
    }
    if (status instanceof Active) {
      source.run(source.driver().sequence(job.restoreLimits(), commands.removeMark()));
    }
    // Even a complete copy is worthless: the source may have run and written since it was made.
    if (copy.orElse(null) instanceof Active && target.isMarkedMigrating(uuid)) {
      target.run(target.driver().destroy(uuid));
    }
    return (status.is(Phase.RUNNING) || (paused && status.is(Phase.PAUSED))) && hasNoJob()
        ? AgentResult.failed(
            "migration to " + host + " failed, and the domain keeps running on this node: " + error)
        : new AgentResult.Unknown(
            "migration failed (" + error + "); on this node, " + status.describe());
  }

  /** The migration continues in libvirtd when virsh is killed at its deadline. */
  private DomainStatus abort() throws InterruptedException {
    while (true) {
      DomainStatus status = source.status(domain);
      if (status instanceof DomainStatus.Inactive || (status instanceof Active && hasNoJob())) {
        return source.status(domain);
      }
      job.abort();
      if (!call.pause(POLL)) {
        return status;
      }
    }
  }

  private boolean hasNoJob() throws InterruptedException {
    return source.read(commands.hasEnded()).orElse(false);
  }
}

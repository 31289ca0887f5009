package ha.agents.libvirt;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.AgentTable;
import ha.agents.ClusterView;
import ha.agents.MonitorRounds;
import ha.agents.Observer;
import ha.agents.ResourceAgent;
import ha.agents.ResourceNotes;
import ha.agents.Seen;
import ha.agents.ToolRun.Answer;
import ha.agents.Watch;
import ha.agents.WrongParameter;
import ha.agents.filesystem.DiskFileFlushes;
import ha.agents.libvirt.DomainStatus.Active;
import ha.agents.libvirt.DomainStatus.Inactive;
import ha.agents.vm.BootWait;
import ha.agents.vm.MigrationLimit;
import ha.agents.vm.MigrationWatch;
import ha.agents.vm.ResumePermit;
import ha.agents.vm.TypedGuest;
import ha.agents.vm.VmParameters;
import ha.host.libvirt.DomainState.Phase;
import ha.host.libvirt.LibvirtDriver;
import ha.host.libvirt.LibvirtMigration.MigrationMark;
import ha.host.view.HostView;
import ha.model.NodeName;
import ha.model.event.GuestEvents.GuestPoweredOff;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.FrozenGuest;
import ha.model.system.PrivateFiles;
import ha.model.system.TextFile;
import ha.model.xml.InvalidXmlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, monitors, stops and live-migrates a transient libvirt domain. */
public final class LibvirtAgent implements ResourceAgent {
  private static final Logger LOG = LoggerFactory.getLogger(LibvirtAgent.class);
  private static final AgentMetadata METADATA = AgentTable.of("libvirt");
  private static final Duration POLL = Duration.ofMillis(100);

  private final Path scratchDirectory;

  /**
   * The domains on this node. Their XML files may be changed or unavailable by the time of a stop.
   */
  private final ResourceNotes remembered;

  private final ActiveMark startPending;
  private final Path proc;
  private final QemuProcesses processes;
  private final ClusterView cluster;
  private final HungGuests hangs;
  private final ResumePermit permit;
  private final ExternalChanges changes;
  private final DomainFirmware firmware;
  private final DiskFileFlushes flushes;
  private final HostView view;
  private final Map<LibvirtDriver, DomainWatches> watchesByUri = new ConcurrentHashMap<>();

  public LibvirtAgent(AgentSettings settings, Path system) {
    this.scratchDirectory = settings.runDirectory().resolve("libvirt-xml");
    this.remembered = new ResourceNotes(settings.runDirectory().resolve("libvirt"));
    this.startPending = new ActiveMark(settings, "libvirt-starting");
    this.cluster = settings.cluster();
    this.view = cluster.host();
    this.proc = system.resolve("proc");
    this.processes = new QemuProcesses(proc);
    this.permit = new ResumePermit(settings);
    this.changes = new ExternalChanges(settings, system);
    this.firmware = new DomainFirmware(settings, system, processes);
    this.flushes = new DiskFileFlushes(cluster, system);
    this.hangs = new HungGuests(new StorageStall(system), cluster);
  }

  @Override
  public AgentDescription describe() {
    return METADATA;
  }

  @Override
  public AgentResult perform(AgentCall call) throws InterruptedException {
    TypedGuest typed = new TypedGuest(call, cluster);
    Optional<AgentResult> early = typed.earlyResult();
    if (early.isPresent()) {
      return early.get();
    }
    AgentCall resolved = typed.resolved();
    AgentResult result =
        MonitorRounds.perform(
            view.libvirt(Virsh.local(call).driver()),
            call,
            () -> ResourceAgent.super.perform(resolved));
    // A domain that has just started has no dump yet.
    Optional<DomainXml> running = changes.lastChecked(call);
    return flushes.after(
        call,
        result,
        running.map(DomainXml::text),
        () -> running.or(() -> asStarted(resolved)).map(DomainXml::diskFiles).orElse(List.of()));
  }

  private static Optional<DomainXml> asStarted(AgentCall call) {
    return xml(call).known().map(xml -> DomainXml.parse(xml.forStart()));
  }

  @Override
  public boolean provesStopped() {
    return true;
  }

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    return validXml(call).problem();
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    ManagedDomain domain = domain(call);
    domain.reportUtilization(call);
    boolean expected = rememberedDomain(call).isPresent();
    AgentResult result =
        new DomainMonitor(
                call, domain, processes, hangs, permit, expected, startPending.isSet(call))
            .run(watches(call));
    if (result instanceof Ok ok && domain.uuid().isPresent()) {
      remember(call, domain);
      return withExternalChanges(call, domain, ok);
    }
    if (result instanceof AgentResult.NotRunning && expected && !startPending.isSet(call)) {
      if (call.interval().isZero()) {
        if (domain.uuid().filter(uuid -> new Swtpm(call, uuid).mayRun()).isPresent()) {
          return AgentResult.failed("QEMU has exited, but its swtpm is still running");
        }
        // No stop follows a probe.
        AgentResult flushed = firmware.stopFlushing(call);
        if (!(flushed instanceof Ok)) {
          return flushed;
        }
        forget(call);
      } else if (watches(call).hasPoweredOff(domain.name())) {
        return new AgentResult.NotRunning(GuestPoweredOff.EXIT_REASON);
      }
    }
    return result;
  }

  private AgentResult withExternalChanges(AgentCall call, ManagedDomain domain, Ok result)
      throws InterruptedException {
    if (call.remaining().compareTo(call.timeout().dividedBy(2)) < 0) {
      return result;
    }
    List<String> warnings = new ArrayList<>(changes.check(call, domain, currentXml(call)));
    Optional<DomainXml> running = changes.lastChecked(call);
    if (running.isPresent()) {
      firmware.keepFlushed(call, domain, running.get());
      // The guest may have shut down during this monitor.
      firmware
          .warning(call, running.get())
          .filter(_ -> processes.probablyRuns(domain))
          .ifPresent(warnings::add);
    }
    if (result.degraded()) {
      warnings.addFirst(result.reason());
    }
    return new Ok(!warnings.isEmpty(), String.join("; ", warnings));
  }

  /** A file is read only if the domain has changed, because its file system may hang. */
  private Optional<DomainXml> currentXml(AgentCall call) {
    return call.parameter(VmParameters.CONFIG).isPresent() && changes.isAsStarted(call)
        ? Optional.empty()
        : xml(call).known();
  }

  @Override
  public Watch watch(AgentCall call, Observer observer) {
    ManagedDomain domain = domain(call);
    return watches(call)
        .add(
            call,
            domain.name(),
            processes.lastSeen(domain),
            changes.modifications(domain),
            observer);
  }

  private DomainWatches watches(AgentCall call) {
    return watchesByUri.computeIfAbsent(
        Virsh.local(call).driver(), driver -> new DomainWatches(view.libvirt(driver)));
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return validXml(call).then(xml -> start(call, xml));
  }

  private AgentResult start(AgentCall call, DomainXml xml) throws InterruptedException {
    ManagedDomain domain = xml.domain(name(call));
    domain.reportUtilization(call);
    DomainStatus status = Virsh.local(call).status(domain, processes.probablyRuns(domain));
    if (status.is(Phase.RUNNING)) {
      remember(call, domain);
      return AgentResult.OK;
    }
    if (status instanceof DomainStatus.Unreachable slow && slow.hung()) {
      return new AgentResult.Unknown("not started: " + status.describe());
    }
    if (!(status instanceof Inactive(Optional<String> clash))) {
      return AgentResult.failed("not started: " + status.describe());
    }
    Optional<String> problem =
        clash.map(DomainMonitor::nameClash).or(() -> changes.startProblem(call, domain, xml));
    if (problem.isPresent()) {
      return AgentResult.failed("not started: " + problem.get());
    }
    return processes
        .of(domain)
        .then(qemu ->
            qemu.isEmpty()
                ? AgentResult.inOrder(
                    () -> firmware.beforeStart(call, xml),
                    () -> startPending.set(call),
                    () -> create(call, xml, domain))
                : AgentResult.failed(
                    "not started: the domain already runs as process " + qemu.getFirst()));
  }

  private AgentResult create(AgentCall call, DomainXml xml, ManagedDomain domain)
      throws InterruptedException {
    Path file = scratchFile(call);
    try {
      remembered.put(call.resource(), domain.line());
      PrivateFiles.replace(file, xml.forStart());
    } catch (IOException | InvalidXmlException e) {
      return AgentResult.failed("cannot write the domain's state files: " + e.getMessage());
    }
    changes.starting(call, xml);
    withdrawFreezeReports(call);
    Virsh virsh = Virsh.local(call);
    Answer answer = virsh.runUntil(call.deadline(), virsh.driver().create(file));
    return AgentResult.inOrder(
        () -> answer instanceof Answer.Exited ? startPending.clear(call) : AgentResult.OK,
        () -> answer.result("virsh"),
        // The scan lets a later stop recognize this QEMU while it is exiting.
        () -> processes.of(domain).problem(),
        () -> {
          firmware.keepFlushed(call, domain, xml);
          return awaitBoot(call, domain.uuid().orElseThrow());
        });
  }

  /** A guest that boots is not frozen, even if its agent never answers again. */
  private void withdrawFreezeReports(AgentCall call) {
    ClusterRecord record = cluster.record();
    for (NodeName node : record.attributes().keySet()) {
      FrozenGuest guest = new FrozenGuest(call.resource(), node);
      if (guest.isRecorded(record)) {
        call.attributes().order(node, guest.attribute(), Optional.empty(), /* lasting= */ true);
      }
    }
  }

  private AgentResult awaitBoot(AgentCall call, String uuid) throws InterruptedException {
    permit.grant(call);
    Virsh virsh = Virsh.local(call).within(Virsh.LOCAL_RESPONSE_TIMEOUT);
    return new BootWait(call, cluster).run(() -> virsh.pingGuestAgent(uuid).written().isPresent());
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    ManagedDomain domain = domain(call);
    DomainStop stop = new DomainStop(call, domain, processes, startPending.isSet(call));
    if (processes.probablyRuns(domain)) {
      changes.beforeStop(
          call, domain, call.parameter(VmParameters.DEFINITION).flatMap(_ -> xml(call).known()));
    }
    AgentResult result = hangs.stopping(call) ? stop.destroy() : stop.gracefully(cluster, permit);
    return AgentResult.inOrder(
        () -> result, () -> firmware.stopFlushing(call), () -> forget(call), () -> result);
  }

  @Override
  public AgentResult migrateTo(AgentCall call) throws InterruptedException {
    return MigrationLimit.supervise(call, cluster, limit -> migrate(call, limit));
  }

  private AgentResult migrate(AgentCall call, MigrationLimit limit) throws InterruptedException {
    String host =
        call.migrationTarget()
            .flatMap(node -> VmParameters.host(call, node, cluster.record()))
            .orElseThrow(() ->
                new WrongParameter("parameter 'migration-hosts': expected NODE=ADDRESS pairs"));
    ManagedDomain domain = domain(call);
    DomainStatus status = Virsh.local(call).status(domain);
    if (status instanceof Inactive) {
      return new AgentResult.NotRunning("the domain to migrate is not running on this node");
    }
    boolean paused = status.is(Phase.PAUSED);
    if (!(status instanceof Active active)
        || !(status.is(Phase.RUNNING) || (paused && isMovableWhilePaused(call, active)))) {
      return AgentResult.failed("not migrated: " + status.describe());
    }
    LiveMigration migration =
        new LiveMigration(
            call,
            domain.withUuid(active.uuid()),
            new MigrationTunnels(proc, host),
            cluster,
            paused,
            limit);
    return AgentResult.inOrder(
        () -> prepareTpm(call, domain, host),
        () -> permit.during(call, () -> migration.run(processes, scratchFile(call))),
        () -> firmware.stopFlushing(call),
        () -> forget(call));
  }

  /** A monitor has normally dumped the XML. If a dump fails here, so does the migration's. */
  private AgentResult prepareTpm(AgentCall call, ManagedDomain domain, String host)
      throws InterruptedException {
    Optional<DomainXml> running = changes.lastChecked(call);
    if (running.isEmpty()) {
      running = changes.running(call, domain);
    }
    return running.isEmpty() ? AgentResult.OK : firmware.beforeMigration(call, running.get(), host);
  }

  private static boolean isMovableWhilePaused(AgentCall call, Active domain)
      throws InterruptedException {
    return !domain.state().isAsleep()
        && Virsh.local(call).migrationMark(domain.uuid()) == MigrationMark.NONE;
  }

  /** The cluster calls this only after {@link #migrateTo} has seen the source's QEMU exit. */
  @Override
  public AgentResult migrateFrom(AgentCall call) throws InterruptedException {
    MigrationWatch.forget(call);
    ManagedDomain domain = domain(call);
    Virsh virsh = Virsh.local(call);
    while (true) {
      DomainStatus status = virsh.status(domain);
      if (status instanceof Inactive || status.is(Phase.CRASHED)) {
        return AgentResult.failed("the domain did not arrive: " + status.describe());
      }
      if (status instanceof Active active && active.phase() != Phase.CHANGING) {
        MigrationMark mark =
            active.phase() == Phase.PAUSED
                ? virsh.migrationMark(active.uuid())
                : MigrationMark.NONE;
        if (mark == MigrationMark.RESUME) {
          virsh.run(virsh.driver().resume(active.uuid()));
        } else if (mark != MigrationMark.UNKNOWN) {
          virsh.run(virsh.driver().migration(active.uuid()).removeMark());
          remember(call, domain.withUuid(active.uuid()));
          permit.grant(call);
          return monitor(call);
        }
      }
      if (!(status instanceof Active)
          && call.remaining().compareTo(Virsh.LOCAL_RESPONSE_TIMEOUT) <= 0
          && processes.of(domain).known().filter(qemu -> !qemu.isEmpty()).isPresent()) {
        // The source has normally resumed the domain. If not, a later monitor finds the mark.
        remember(call, domain);
        return new Ok(true, DomainMonitor.SLOW);
      }
      if (!call.pause(POLL)) {
        return new AgentResult.TimedOut("the domain was not resumed: " + status.describe());
      }
    }
  }

  /** Uses the record from the start, or else the XML, or else only the name. */
  private ManagedDomain domain(AgentCall call) {
    return rememberedDomain(call)
        .or(() -> xml(call).known().map(xml -> xml.domain(name(call))))
        .orElseGet(() -> ManagedDomain.named(name(call)));
  }

  private Optional<ManagedDomain> rememberedDomain(AgentCall call) {
    return remembered.of(call.resource()).flatMap(ManagedDomain::ofLine);
  }

  /** An invalid name falls back to the resource's, so that a stop can still succeed. */
  private static String name(AgentCall call) {
    return VmParameters.name(call).orElse(call.resource().base());
  }

  private void remember(AgentCall call, ManagedDomain domain) {
    try {
      remembered.put(call.resource(), domain.line());
    } catch (IOException e) {
      // A full run directory is no reason to restart a running VM.
      LOG.warn("Cannot record the domain of {}: {}", call.resource(), e.toString());
    }
  }

  private AgentResult forget(AgentCall call) {
    hangs.clear(call);
    changes.forget(call);
    permit.revoke(call);
    try {
      remembered.forget(call.resource());
      Files.deleteIfExists(scratchFile(call));
      return startPending.clear(call);
    } catch (IOException e) {
      return AgentResult.failed(
          "the domain has stopped, but its state files cannot be removed: " + e.getMessage());
    }
  }

  private Path scratchFile(AgentCall call) {
    return scratchDirectory.resolve(call.resource() + ".xml");
  }

  private static Seen<DomainXml> validXml(AgentCall call) throws InterruptedException {
    WrongParameter.refuse(
        VmParameters.problem(call, METADATA)
            .or(() -> HungGuests.problem(call))
            .or(() -> BootWait.problem(call, true)));
    return xml(call)
        .flatMap(xml -> {
          List<String> problems = xml.problems(name(call));
          return problems.isEmpty()
              ? new Seen.Known<>(xml)
              : new Seen.Unclear<>(AgentResult.invalid(String.join("; ", problems)));
        });
  }

  private static Seen<DomainXml> xml(AgentCall call) {
    Optional<String> inline = call.parameter(VmParameters.DEFINITION);
    try {
      return new Seen.Known<>(
          DomainXml.parse(
              inline.isPresent()
                  ? inline.get()
                  : TextFile.readAny(Path.of(call.parameter(VmParameters.CONFIG).orElse("")))));
    } catch (IOException | InvalidPathException e) {
      return new Seen.Unclear<>(
          new Failed(Kind.NOT_INSTALLED, "the domain's XML file cannot be read: " + e));
    } catch (InvalidXmlException e) {

      return new Seen.Unclear<>(
          AgentResult.invalid("the domain's XML is invalid: " + e.getMessage()));
    }
  }
}

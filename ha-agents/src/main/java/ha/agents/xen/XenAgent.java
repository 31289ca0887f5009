package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentSettings;
import ha.agents.AgentTable;
import ha.agents.ClusterView;
import ha.agents.MonitorRounds;
import ha.agents.Observer;
import ha.agents.ResourceAgent;
import ha.agents.ResourceNotes;
import ha.agents.Seen;
import ha.agents.Watch;
import ha.agents.WrongParameter;
import ha.agents.command.Following;
import ha.agents.filesystem.DiskFileFlushes;
import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.agents.vm.BootWait;
import ha.agents.vm.MigrationLimit;
import ha.agents.vm.MigrationWatch;
import ha.agents.vm.ResumePermit;
import ha.agents.vm.TypedGuest;
import ha.agents.vm.VmParameters;
import ha.agents.xen.XlFiles.ConfigFile;
import ha.host.xen.Domain;
import ha.host.xen.Domain.State;
import ha.host.xen.XenDriver;
import ha.host.xen.XlLog;
import ha.model.NodeName;
import ha.model.event.GuestEvents.GuestPoweredOff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, monitors, shuts down and live-migrates a Xen domain. */
public final class XenAgent implements ResourceAgent {
  private static final Logger LOG = LoggerFactory.getLogger(XenAgent.class);
  private static final AgentMetadata METADATA = AgentTable.of("xen");
  private static final Duration POLL = Duration.ofMillis(500);

  /** The time allowed for a state transition, such as a guest reboot. */
  private static final Duration PASSING = Duration.ofSeconds(8);

  private final Path system;
  private final XenView view;
  private final CreationSlots creations =
      new CreationSlots(Runtime.getRuntime().availableProcessors());
  private final XlFiles files;
  private final DomainChanges changes;
  private final ResumePermit permit;
  private final DeviceModels deviceModels;
  private final DiskFileFlushes flushes;

  /** The identities of started domains. Their files may be changed or missing at the stop. */
  private final ResourceNotes remembered;

  /** UUIDs of the domains that were ours, while the hypervisor has them. */
  private final ResourceNotes met;

  private final MemoryUtilization memory;
  private final ClusterView cluster;

  public XenAgent(AgentSettings settings, Path system) {
    this.system = system;
    this.cluster = settings.cluster();
    this.view = new XenView(cluster.host().xen(), system);
    this.changes = new DomainChanges(system, cluster);
    this.deviceModels = new DeviceModels(system);
    this.flushes = new DiskFileFlushes(cluster, system);
    this.permit = new ResumePermit(settings);
    this.remembered = new ResourceNotes(settings.runDirectory().resolve("xen"));
    this.met = new ResourceNotes(settings.runDirectory().resolve("xen-met"));
    this.memory = new MemoryUtilization(settings.runDirectory().resolve("xen-memory"));
    this.files = new XlFiles(settings.runDirectory().resolve("xen-definitions"), memory);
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
        MonitorRounds.perform(view.tool(), call, () -> ResourceAgent.super.perform(resolved));
    return flushes.after(call, result, resolved.parameters(), () -> writableDisks(resolved));
  }

  private static List<GuestDisk> writableDisks(AgentCall call) {
    return XlFiles.text(call).known().stream()
        .flatMap(text -> new XenDefinition(text).diskFiles().stream())
        .toList();
  }

  @Override
  public Watch watch(AgentCall call, Observer observer) {
    return view.watch(call);
  }

  // ---- monitor -------------------------------------------------------------------------------

  @Override
  public boolean provesStopped() {
    return true;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    if (!isXen()) {
      return new NotRunning("this host is not running the Xen hypervisor");
    }
    Optional<DomainIdentity> identity = identity(call);
    if (identity.isEmpty()) {
      return AgentResult.invalid(VmParameters.problem(call, METADATA).orElse("parameter 'name'"));
    }
    var end = call.clock().now().plus(PASSING);
    while (true) {
      Seen<List<Domain>> look = look(call, identity.get());
      if (!(look instanceof Seen.Known(List<Domain> domains))) {
        return look.problem();
      }
      meet(call, identity.get(), domains);
      Optional<Domain> domain =
          identity.get().in(domains).or(() -> half(call, identity.get(), domains));
      if (domain.isEmpty()) {
        return absent(call, identity.get(), domains);
      }
      switch (domain.get().isHalf() ? State.SHUT_DOWN : domain.get().state()) {
        case RUNNING -> {
          if (deviceModels.hasExited(call, domain.get())) {
            return AgentResult.failed(
                "the device model (QEMU) of domain %d has exited; see /var/log/xen/qemu-dm-%s.log"
                    .formatted(domain.get().id(), domain.get().name()));
          }
          permit.grant(call);
          memory.runs(call, domain.get());
          Optional<String> difference = changes.check(call, domain.get());
          return identity
              .get()
              .copy(domains)
              .or(() -> difference)
              .<AgentResult>map(warning -> new Ok(true, warning))
              .orElse(AgentResult.OK);
        }
        case PAUSED -> {
          changes.check(call, domain.get());
          return new Ok(true, domain.get().sentence());
        }
        case CRASHED -> {
          return AgentResult.failed(domain.get().sentence());
        }
        case SHUT_DOWN, DYING -> {
          // On a slow host, xl needs long to clean up after a reboot or a power-off.
          boolean watched = new DomainProcesses(system, identity.get().name()).isWatched();
          end = watched ? call.deadline().plus(PASSING.negated()).max(end) : end;
          if (!call.clock().now().before(end) || !call.pause(POLL)) {
            return AgentResult.failed(domain.get().sentence() + ", and its state is not changing");
          }
        }
      }
    }
  }

  /**
   * Finds a temporary migration domain. A probe must report it, because it may still start running.
   * A recurring monitor ignores it, because the VM is not expected here until it has arrived.
   */
  private static Optional<Domain> half(
      AgentCall call, DomainIdentity identity, List<Domain> domains) {
    return domains.stream()
        .filter(d -> call.interval().isZero() && d.isHalf() && identity.isOurs(d))
        .findFirst();
  }

  /** Lists the domains. If our guest is rebooting, first waits until its domain reappears. */
  private Seen<List<Domain>> look(AgentCall call, DomainIdentity identity)
      throws InterruptedException {
    boolean wasAbsent =
        MonitorRounds.includes(call)
            && identity.met().isEmpty()
            && !permit.isGranted(call)
            && remembered.of(call.resource()).isEmpty();
    while (true) {
      Seen<List<Domain>> look = view.list(call, identity, wasAbsent);
      if (wasAbsent
          || !(look instanceof Seen.Known(List<Domain> domains))
          || identity.in(domains).isPresent()) {
        return look;
      }

      List<DomainProcesses.Helper> left =
          new DomainProcesses(system, identity.name()).left(domains);
      if (left.isEmpty()) {
        return look;
      }
      if (!call.pause(POLL)) {
        return new Seen.Unclear<>(new TimedOut(left.getFirst().why()));
      }
    }
  }

  /** Records the UUIDs of our domains while they can still be identified by name. */
  private DomainIdentity meet(AgentCall call, DomainIdentity identity, List<Domain> domains) {
    DomainIdentity now = identity.meeting(domains);
    try {
      if (now.met().isEmpty()) {
        met.forget(call.resource());
      } else {
        met.put(call.resource(), String.join(" ", new TreeSet<>(now.met())));
      }
    } catch (IOException e) {
      // A full disk must not prevent a stop. This operation still has the UUIDs in memory.
      LOG.warn("Cannot record the domains of {}: {}", call.resource(), e.toString());
    }
    return now;
  }

  /** The result if our domain is absent. A probe reports a name clash, which would fail a start. */
  private AgentResult absent(AgentCall call, DomainIdentity identity, List<Domain> domains) {
    Optional<String> clash = identity.clash(domains);
    if (remembered.of(call.resource()).isPresent() && call.interval().isZero()) {
      forget(call); // No stop follows a probe.
    } else if (permit.isGranted(call)
        && !call.interval().isZero()
        && XlLog.endsWithPowerOff(system, identity.name())) {
      return new NotRunning(GuestPoweredOff.EXIT_REASON);
    }
    return clash.isPresent() && call.interval().isZero()
        ? new Failed(Kind.NOT_INSTALLED, clash.get())
        : new NotRunning(clash.orElse(""));
  }

  /** True if this host runs under Xen. */
  private boolean isXen() {
    return Files.exists(system.resolve("dev/xen/privcmd"))
        || Files.exists(system.resolve("proc/xen/capabilities"))
        || isXen(system.resolve("sys/hypervisor/type"));
  }

  private static boolean isXen(Path type) {
    try {
      return Files.exists(type) && Files.readString(type).strip().equals("xen");
    } catch (IOException e) {
      // The file exists, so there is a hypervisor. Let xl decide.
      return true;
    }
  }

  // ---- start ---------------------------------------------------------------------------------

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    WrongParameter.refuse(
        VmParameters.problem(call, METADATA).or(() -> BootWait.problem(call, false)));
    return XlFiles.parse(call).then(config -> wellNamed(call, config));
  }

  private static AgentResult wellNamed(AgentCall call, DomainConfig config) {
    String name = VmParameters.name(call).orElse("");
    return config.name().filter(n -> n.equals(name)).isPresent()
        ? AgentResult.OK
        : AgentResult.invalid(
            "the domain name in the xl configuration is '"
                + config.name().orElse("")
                + "', but the cluster expects '"
                + name
                + "'; use the same name, or set the parameter 'name'");
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return AgentResult.inOrder(
        () -> validate(call), () -> files.load(call).then(read -> start(call, read)));
  }

  private AgentResult start(AgentCall call, ConfigFile read) throws InterruptedException {
    DomainIdentity identity =
        identity(call)
            .map(DomainIdentity::met)
            .map(known ->
                new DomainIdentity(
                    VmParameters.name(call).orElseThrow(), read.config().uuid(), known))
            .orElseThrow();
    Hypervisor xen = Hypervisor.here(call);
    Seen<List<Domain>> look = xen.look();
    if (!(look instanceof Seen.Known(List<Domain> domains))) {
      return look.problem();
    }
    Optional<String> clash = identity.clash(domains);
    if (clash.isPresent()) {
      return AgentResult.failed("not created: " + clash.get());
    }
    Optional<Domain> domain = identity.in(domains);
    if (domain.isPresent() && domain.get().mayRun()) {
      meet(call, identity, domains);
      return remember(call, identity);
    }
    if (domain.filter(d -> d.state() == State.PAUSED).isPresent()) {
      return AgentResult.failed(
          domain.get().sentence()
              + ": the reason for the pause is unknown, so the cluster does not unpause the domain;"
              + " run xl unpause or xl destroy");
    }
    return AgentResult.inOrder(
        () -> clear(call, xen, meet(call, identity, domains)),
        () -> remember(call, identity),
        () -> create(call, xen, identity, read));
  }

  private AgentResult create(
      AgentCall call, Hypervisor xen, DomainIdentity identity, ConfigFile read)
      throws InterruptedException {
    AgentResult said = creations.run(call, () -> xen.change(XenDriver.XL.create(read.file())));
    if (!(said instanceof Ok)) {
      String free =
          xen.info()
              .freeMib()
              .map(left ->
                  "; "
                      + left
                      + " MiB of memory are free"
                      + read.config().memoryMib().map(m -> ", it needs " + m + " MiB").orElse(""))
              .orElse("");
      return said instanceof Failed f ? new Failed(f.kind(), f.reason() + free) : said;
    }
    while (true) {
      Seen<List<Domain>> look = xen.look();
      if (!(look instanceof Seen.Known(List<Domain> domains))) {
        return look.problem();
      }
      meet(call, identity, domains);
      Optional<Domain> domain = identity.in(domains);
      if (domain.isPresent() && domain.get().mayRun()) {
        permit.grant(call);
        return new BootWait(call, cluster).run(() -> false);
      }
      String now = domain.map(Domain::sentence).orElse("there is no such domain");
      boolean over = domain.filter(d -> d.state() == State.PAUSED).isEmpty();
      if (over || !call.pause(POLL)) {
        return AgentResult.failed("the domain was created but is not running: " + now);
      }
    }
  }

  private AgentResult remember(AgentCall call, DomainIdentity identity) {
    try {
      remembered.put(call.resource(), identity.line());
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed("cannot record the name of the domain: " + e.getMessage());
    }
  }

  // ---- stop ----------------------------------------------------------------------------------

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    Optional<DomainIdentity> identity = identity(call);
    if (!isXen() || identity.isEmpty()) {
      return forget(call);
    }
    Hypervisor xen = Hypervisor.here(call);
    Seen<List<Domain>> look = xen.look();
    if (!(look instanceof Seen.Known(List<Domain> domains))) {
      return look.problem();
    }
    DomainIdentity known = meet(call, identity.get(), domains);
    DomainProcesses helpers = new DomainProcesses(system, known.name());
    AgentResult shutdown = new DomainShutdown(call, xen, known, helpers, cluster, permit).run();
    return AgentResult.inOrder(
        () -> shutdown, () -> clear(call, xen, known), () -> forget(call), () -> shutdown);
  }

  /** Destroys our domain, and succeeds when no part of it remains. */
  private AgentResult clear(AgentCall call, Hypervisor xen, DomainIdentity identity)
      throws InterruptedException {
    return new DomainDestroyer(
            call, xen, identity, new DomainProcesses(system, identity.name())::left)
        .run();
  }

  private AgentResult forget(AgentCall call) {
    try {
      remembered.forget(call.resource());
      met.forget(call.resource());
      files.forget(call);
      changes.forget(call);
      deviceModels.forget(call);
      return permit.revoke(call);
    } catch (IOException e) {
      return AgentResult.failed(
          "the domain has stopped, but its state files cannot be removed: " + e.getMessage());
    }
  }

  // ---- migration -----------------------------------------------------------------------------

  @Override
  public AgentResult migrateTo(AgentCall call) throws InterruptedException {
    return MigrationLimit.supervise(call, cluster, limit -> migrate(call, limit));
  }

  private AgentResult migrate(AgentCall call, MigrationLimit limit) throws InterruptedException {
    Optional<DomainIdentity> identity = identity(call);
    Optional<NodeName> target = call.migrationTarget();
    Optional<String> host = target.flatMap(t -> VmParameters.host(call, t, cluster.record()));
    if (identity.isEmpty() || host.isEmpty()) {
      return AgentResult.invalid("the domain name or the target address is missing");
    }
    Seen<List<Domain>> look = look(call, identity.get());
    if (!(look instanceof Seen.Known(List<Domain> domains))) {
      return look.problem();
    }
    Optional<Domain> domain = identity.get().in(domains);
    if (domain.isEmpty()) {
      return new NotRunning("the domain to migrate does not exist on this node");
    }
    if (!domain.get().isAlive()) {
      return AgentResult.failed("not migrated: " + domain.get().sentence());
    }
    Migration migration = new Migration(call, identity.get(), host.get(), limit);
    MigrationWatch watch = new MigrationWatch(call, cluster, limit);
    return permit.during(call, () -> migrate(call, domain.get(), migration, watch));
  }

  private AgentResult migrate(
      AgentCall call, Domain domain, Migration migration, MigrationWatch watch)
      throws InterruptedException {
    PauseTimer timer = new PauseTimer();
    try (Following _ =
        call.commands()
            .follow(PauseTimer.watch(domain.id()), _ -> timer.onEvent(call.clock().now()))) {
      AgentResult result =
          watch.run(
              () -> migration.run(domain, disks(call)),
              new SaveHelper(system, domain.id(), domain.memoryMib() << 20));
      if (!(result instanceof Ok)) {
        return result;
      }
    }
    timer.pause().ifPresent(watch::reportPause);
    return forget(call);
  }

  private List<String> disks(AgentCall call) {
    return files.load(call).known().map(read -> read.config().disks()).orElse(List.of());
  }

  @Override
  public AgentResult migrateFrom(AgentCall call) throws InterruptedException {
    MigrationWatch.forget(call);
    Optional<DomainIdentity> identity = identity(call);
    if (identity.isEmpty()) {
      return AgentResult.invalid(VmParameters.problem(call, METADATA).orElse("parameter 'name'"));
    }
    Hypervisor xen = Hypervisor.here(call);
    while (true) {
      Seen<List<Domain>> look = xen.look();
      if (!(look instanceof Seen.Known(List<Domain> domains))) {
        return look.problem();
      }
      Optional<Domain> domain = identity.get().in(domains);
      if (domain.isPresent() && domain.get().isAlive()) {
        meet(call, identity.get(), domains);
        permit.grant(call);
        return remember(call, identity.get());
      }
      if (identity.get().halves(domains).isEmpty() || !call.pause(POLL)) {
        return AgentResult.failed(
            "the domain did not arrive on this node: "
                + domain.map(Domain::sentence).orElse("there is no such domain on this node"));
      }
    }
  }

  // ---- configuration -------------------------------------------------------------------------

  private Optional<DomainIdentity> identity(AgentCall call) {
    Set<String> known =
        met.of(call.resource()).map(line -> Set.of(line.split(" "))).orElse(Set.of());
    return named(call).map(i -> new DomainIdentity(i.name(), i.uuid(), known));
  }

  /** The identity recorded at the start, or else the one from the parameters and the xl file. */
  private Optional<DomainIdentity> named(AgentCall call) {
    Optional<DomainIdentity> started = remembered.of(call.resource()).map(DomainIdentity::ofLine);
    if (started.isPresent()) {
      return started;
    }
    boolean described =
        call.parameter(VmParameters.CONFIG).isPresent()
            || call.parameter(VmParameters.DEFINITION).isPresent();
    Optional<String> uuid =
        described && files.load(call) instanceof Seen.Known(ConfigFile read)
            ? read.config().uuid()
            : Optional.empty();
    return VmParameters.name(call).map(name -> new DomainIdentity(name, uuid, Set.of()));
  }
}

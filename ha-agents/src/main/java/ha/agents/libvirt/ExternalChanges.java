package ha.agents.libvirt;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentSettings;
import ha.agents.ClusterView;
import ha.agents.vm.GuestShutdown;
import ha.agents.vm.TypedGuest;
import ha.agents.vm.VmParameters;
import ha.host.domain.PendingChange;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.DiskOverlay;
import ha.model.xml.InvalidXmlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Detects changes that were made with virsh, and records overlays in the cluster state. */
final class ExternalChanges {
  private static final Duration MAX_DUMP_AGE = Duration.ofHours(1);
  private static final Duration MAX_COMMIT_WAIT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(50);

  /** libvirtd replaces the file, so its identity separates two changes with one timestamp. */
  private record FileVersion(FileTime time, long bytes, Object identity) {}

  private record DomainDump(DomainXml xml, Optional<FileVersion> modified, MonoTime expires) {}

  private final Path system;
  private final ClusterView cluster;

  /** The definition at the time when the domain started or arrived on this node. */
  private final ActiveMark started;

  private final Map<ResourceId, DomainDump> dumps = new ConcurrentHashMap<>();

  ExternalChanges(AgentSettings settings, Path system) {
    this.system = system;
    this.cluster = settings.cluster();
    this.started = new ActiveMark(settings, "libvirt-started");
  }

  void starting(AgentCall call, DomainXml definition) {
    dumps.remove(call.resource());
    started.set(call, definition.text());
  }

  void forget(AgentCall call) {
    dumps.remove(call.resource());
    started.clear(call);
    new TypedGuest(call, cluster).withdraw();
  }

  /** True if no check has shown a difference from the definition at the start. */
  boolean isAsStarted(AgentCall call) {
    DomainDump last = dumps.get(call.resource());
    return initial(call, Optional.empty())
        .filter(xml -> last == null || DomainHardware.of(xml).equals(DomainHardware.of(last.xml())))
        .isPresent();
  }

  /** Present if a start from this definition would discard writes. */
  Optional<String> startProblem(AgentCall call, ManagedDomain domain, DomainXml definition) {
    ClusterRecord record = cluster.record();
    for (ResourceId resource : DiskOverlay.resources(record)) {
      List<DiskOverlay> overlays =
          DiskOverlay.of(record, resource).stream()
              .filter(overlay -> domain.uuid().equals(Optional.of(overlay.uuid())))
              .filter(overlay -> !DomainHardware.of(definition).writesTo(overlay.overlay()))
              .toList();
      if (overlays.isEmpty()) {
        continue;
      }
      if (!resource.value().equals(call.resource().base())) {
        // The resource was renamed. The status and the commands need the current name.
        NodeName node = overlays.getFirst().node();
        Optional<String> value =
            Optional.of(
                DiskOverlay.encode(
                    overlays.stream().filter(one -> one.node().equals(node)).toList()));
        call.attributes().order(node, DiskOverlay.attribute(call.resource()), value, true);
        call.attributes().order(node, DiskOverlay.attribute(resource), Optional.empty(), true);
      }
      return Optional.of(overlays.getFirst().text());
    }
    return Optional.empty();
  }

  /** Checks an active domain, and returns warnings. Overlays are reported separately. */
  List<String> check(AgentCall call, ManagedDomain domain, Optional<DomainXml> definition)
      throws InterruptedException {
    Optional<DomainXml> live = dump(Virsh.local(call), domain);
    Optional<DomainXml> initial = initial(call, definition);
    List<String> warnings = new ArrayList<>();
    if (live.isPresent() && initial.isPresent()) {
      DomainXml defined = definition.orElse(initial.get());
      record(call, overlays(call, live.get(), defined, initial.get()));
      List<PendingChange> pending = new TypedGuest(call, cluster).publish(live.get().text());
      List<String> differences =
          DomainHardware.of(live.get())
              .without(pending)
              .differences(DomainHardware.of(defined), DomainHardware.of(initial.get()));
      if (!differences.isEmpty()) {
        warnings.add(VmParameters.differs(differences));
      }
    }
    Path own = system.resolve("etc/libvirt/qemu/" + domain.name() + ".xml");
    if (Files.exists(own) && !call.parameter(VmParameters.CONFIG).equals(Optional.of("" + own))) {
      warnings.add(
          "libvirt has its own definition of the VM, for example from 'virsh edit', which the"
              + " cluster ignores; make the change "
              + call.parameter(VmParameters.CONFIG)
                  .map(file -> "in " + file)
                  .orElse("with 'hactl config edit'")
              + ", and run: virsh undefine --keep-nvram "
              + domain.name());
    }
    return warnings;
  }

  /** The XML of the running domain. A recent dump is reused if the domain has not changed. */
  Optional<DomainXml> running(AgentCall call, ManagedDomain domain) throws InterruptedException {
    return dump(Virsh.local(call), domain);
  }

  /** The XML of the running domain at its last check. */
  Optional<DomainXml> lastChecked(AgentCall call) {
    return Optional.ofNullable(dumps.get(call.resource())).map(DomainDump::xml);
  }

  /** Records a snapshot or merge since the last monitor, before any node can start the VM again. */
  void beforeStop(AgentCall call, ManagedDomain domain, Optional<DomainXml> definition)
      throws InterruptedException {
    Duration limit =
        Durations.max(Duration.ofSeconds(2), GuestShutdown.timeLeft(call, cluster).dividedBy(8));
    Optional<DomainXml> live = dump(Virsh.local(call).within(limit), domain);
    Optional<DomainXml> initial = initial(call, definition);
    if (live.isEmpty() || initial.isEmpty()) {
      return;
    }
    List<DiskOverlay> overlays =
        overlays(call, live.get(), definition.orElse(initial.get()), initial.get());
    record(call, overlays);
    MonoTime end = call.clock().now().plus(Durations.min(limit, MAX_COMMIT_WAIT));
    boolean waiting = true;
    while (waiting && !recordedHere(call).equals(overlays)) {
      waiting = call.clock().now().before(end) && call.pause(POLL);
    }
  }

  private Optional<DomainXml> initial(AgentCall call, Optional<DomainXml> definition) {
    if (!started.isSet(call)) {
      definition.ifPresent(xml -> started.set(call, xml.text()));
    }
    return started.note(call).flatMap(ExternalChanges::parse).or(() -> definition);
  }

  private static List<DiskOverlay> overlays(
      AgentCall call, DomainXml live, DomainXml defined, DomainXml initial) {
    String uuid = live.root().text("uuid").orElse("");
    return DomainHardware.of(live)
        .overlays(DomainHardware.of(defined), DomainHardware.of(initial))
        .entrySet()
        .stream()
        .map(disk -> new DiskOverlay(call.node(), uuid, disk.getKey(), disk.getValue()))
        .toList();
  }

  private List<DiskOverlay> recordedHere(AgentCall call) {
    return DiskOverlay.of(cluster.record(), call.resource()).stream()
        .filter(overlay -> overlay.node().equals(call.node()))
        .toList();
  }

  /** A request can be lost, so each monitor repeats it until the cluster state matches. */
  private void record(AgentCall call, List<DiskOverlay> overlays) {
    String attribute = DiskOverlay.attribute(call.resource());
    if (!recordedHere(call).equals(overlays)) {
      Optional<String> value =
          Optional.of(overlays).filter(all -> !all.isEmpty()).map(DiskOverlay::encode);
      call.attributes().order(call.node(), attribute, value, true);
    } else if (cluster.record().outages().nodes(call.resource()).equals(List.of(call.node()))) {
      // The VM has moved here, so the report of its former node is obsolete.
      DiskOverlay.of(cluster.record(), call.resource()).stream()
          .filter(overlay -> !overlay.node().equals(call.node()))
          .forEach(overlay ->
              call.attributes().order(overlay.node(), attribute, Optional.empty(), true));
    }
  }

  /** Returns true once after each change of the running domain. */
  BooleanSupplier modifications(ManagedDomain domain) {
    AtomicReference<Optional<FileVersion>> last = new AtomicReference<>(modified(domain));
    return () -> {
      Optional<FileVersion> now = modified(domain);
      return !last.getAndSet(now).equals(now) && now.isPresent();
    };
  }

  /** libvirtd rewrites this file when the domain changes. Checking it saves most virsh calls. */
  private Optional<FileVersion> modified(ManagedDomain domain) {
    try {
      BasicFileAttributes file =
          Files.readAttributes(
              system.resolve("run/libvirt/qemu/" + domain.name() + ".xml"),
              BasicFileAttributes.class);
      return Optional.of(new FileVersion(file.lastModifiedTime(), file.size(), file.fileKey()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Optional<DomainXml> dump(Virsh virsh, ManagedDomain domain) throws InterruptedException {
    AgentCall call = virsh.call();
    Optional<FileVersion> modified = modified(domain);
    DomainDump last = dumps.get(call.resource());
    MonoTime now = call.clock().now();
    if (last != null
        && modified.isPresent()
        && modified.equals(last.modified())
        && now.before(last.expires())) {
      return Optional.of(last.xml());
    }
    // Without an ID, the XML is the stored definition of a domain that has just stopped.
    Optional<DomainXml> xml =
        virsh
            .read(virsh.driver().xml(domain.uuid().orElse(domain.name())))
            .flatMap(ExternalChanges::parse)
            .filter(live -> live.root().attribute("id").isPresent());
    xml.ifPresent(
        live -> dumps.put(call.resource(), new DomainDump(live, modified, now.plus(MAX_DUMP_AGE))));
    return xml;
  }

  private static Optional<DomainXml> parse(String xml) {
    try {
      return Optional.of(DomainXml.parse(xml));
    } catch (InvalidXmlException e) {
      return Optional.empty();
    }
  }
}

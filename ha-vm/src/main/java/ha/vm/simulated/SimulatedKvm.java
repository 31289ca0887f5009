package ha.vm.simulated;

import ha.agents.libvirt.LibvirtDefinition;
import ha.host.ToolText;
import ha.host.libvirt.LibvirtDriver;
import ha.model.xml.XmlTree;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedTool;
import ha.storage.simulated.ToolCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Extends {@link SimulatedLibvirt} for the libvirt agent: it starts, stops and migrates the domains
 * of two hosts. A guest boots, shuts down and migrates immediately. One thread at a time may drive
 * both hosts.
 */
public final class SimulatedKvm implements SimulatedTool {
  /** A line of {@code virsh event}, and the UUID of its domain. */
  public record DomainEvent(String uuid, String line) {}

  private static final String AGENT = "name='org.qemu.guest_agent.0'";

  private final SimulatedHost host;
  private final SimulatedLibvirt libvirt;
  private final String name;
  private final Function<String, Optional<String>> files;
  private final Consumer<DomainEvent> events;

  /** Empty while the other host cannot be reached. */
  private final Supplier<Optional<SimulatedKvm>> peer;

  private int lastId;

  /** Installs {@code virsh}, which reads the files in its arguments with {@code files}. */
  public SimulatedKvm(
      SimulatedHost host,
      String name,
      Supplier<Optional<SimulatedKvm>> peer,
      Function<String, Optional<String>> files,
      Consumer<DomainEvent> events) {
    this.host = host;
    this.name = name;
    this.peer = peer;
    this.files = files;
    this.events = events;
    libvirt = SimulatedLibvirt.installOn(host);
    libvirt.cpuModels.add(new SimulatedLibvirt.CpuModel("EPYC-Milan", "AMD", true, List.of()));
    host.install(this, LibvirtDriver.PROGRAM);
    host.write("/dev/kvm", "");
    host.write("/usr/bin/qemu-system-x86_64", "");
  }

  public List<SimulatedDomain> domains() {
    return List.copyOf(libvirt.domains);
  }

  public void losePower() {
    libvirt.domains.clear();
    openDisks();
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    return (call.values("--connect").contains(LibvirtDriver.SYSTEM.uri()) ? this : peer())
        .execute(call, this);
  }

  private SimulatedKvm peer() throws ToolFailure {
    return peer.get()
        .orElseThrow(() -> SimulatedLibvirt.error("failed to connect to the hypervisor"));
  }

  /** {@code client} is the host on which virsh runs. */
  private String execute(ToolCall call, SimulatedKvm client) throws ToolFailure {
    if (call.verb().startsWith("'")) {
      return SimulatedLibvirt.batch(call, one -> execute(one, client));
    }
    switch (call.verb()) {
      case "create" -> add(client.read(call.operands().get(1)), "Started Booted");
      case "shutdown" -> remove(libvirt.domain(call), "Stopped Shutdown");
      case "destroy" -> remove(libvirt.domain(call), "Stopped Destroyed");
      case "migrate" -> migrate(libvirt.domain(call));
      case "migrate-setmaxdowntime", "migrate-setspeed", "domjobabort" -> {}
      case "attach-device", "detach-device" -> {
        libvirt.run(call);
        openDisks();
      }
      case "suspend", "resume" -> {
        String output = libvirt.run(call);
        report(libvirt.domain(call), call.has("resume") ? "Resumed Unpaused" : "Suspended Paused");
        return output;
      }
      default -> {
        return query(call, client);
      }
    }
    return "";
  }

  private String query(ToolCall call, SimulatedKvm client) throws ToolFailure {
    return switch (call.verb()) {
      case "capabilities" ->
          "<capabilities><host><uuid>%s</uuid></host></capabilities>\n"
              .formatted(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
      case "domstate" -> libvirt.domain(call).paused ? "paused (user)\n" : "running (booted)\n";
      case "domjobinfo" -> "Job type: None\n";
      case "migrate-getmaxdowntime" -> "300\n";
      case "migrate-getspeed" -> "8796093022207\n";
      case "metadata" -> metadata(call, libvirt.domain(call));
      case "nodememstats" ->
          "free : %d KiB\n"
              .formatted(ToolText.number(read("/proc/meminfo"), "MemAvailable").orElse(0L));
      case "iface-list" -> String.join("\n", host.list("/sys/class/net")) + "\n";
      case "hypervisor-cpu-compare" ->
          libvirt.run(
              call.input().isEmpty()
                  ? new ToolCall(call.words(), client.read(call.value("--file")))
                  : call);
      default ->
          call.last().contains("guest-network-get-interfaces")
              ? "{\"return\":[]}\n"
              : libvirt.run(call);
    };
  }

  private static String metadata(ToolCall call, SimulatedDomain domain) {
    if (call.has("--remove") || !call.values("--set").isEmpty()) {
      domain.migrationMark = String.join("", call.values("--set"));
      return "";
    }
    return domain.migrationMark + "\n";
  }

  private String read(String path) throws ToolFailure {
    return files
        .apply(path)
        .orElseThrow(() -> SimulatedLibvirt.error("Failed to open file '" + path + "'"));
  }

  /** As in QEMU, the start fails unless each disk can be opened for writing. */
  private SimulatedDomain add(String xml, String event) throws ToolFailure {
    LibvirtDefinition definition = new LibvirtDefinition(xml);
    SimulatedDomain domain =
        new SimulatedDomain(++lastId, XmlTree.parse(xml).text("name").orElseThrow());
    if (libvirt.domains.stream().anyMatch(other -> other.name.equals(domain.name))) {
      throw SimulatedLibvirt.error("domain '" + domain.name + "' already exists");
    }
    for (String disk : definition.writableDisks()) {
      try {
        host.open(disk, true).close();
      } catch (IOException e) {
        throw SimulatedLibvirt.error("Could not open " + e.getMessage());
      }
    }
    definition.uuid().ifPresent(uuid -> domain.uuid = uuid);
    domain.cpus = definition.cpus();
    domain.memoryMib = definition.memoryBytes() >> 20;
    domain.xml =
        xml.replaceFirst("<domain( id='\\d+')?", "<domain id='" + domain.id + "'")
            .replace(AGENT + "/>", AGENT + " state='connected'/>");
    libvirt.domains.add(domain);
    openDisks();
    report(domain, event);
    return domain;
  }

  private void remove(SimulatedDomain domain, String event) {
    libvirt.domains.remove(domain);
    openDisks();
    report(domain, event);
  }

  /** The agent always asks for a domain that arrives paused. */
  private void migrate(SimulatedDomain domain) throws ToolFailure {
    SimulatedDomain copy = peer().add(domain.xml, "Started Migrated");
    copy.paused = true;
    copy.migrationMark = domain.migrationMark;
    report(domain, "Suspended Migrated");
    remove(domain, "Stopped Migrated");
  }

  /** DRBD cannot demote a device that is open. */
  private void openDisks() {
    host.shell.openFiles.clear();
    for (SimulatedDomain domain : libvirt.domains) {
      domain.disks.clear();
      for (XmlTree disk : XmlTree.parse(domain.xml).all("devices/disk")) {
        for (String device : disk.attributes("source", "dev")) {
          domain.disks.put(disk.attribute("target", "dev"), device);
          host.shell.openFiles.put(device, domain.id);
        }
      }
    }
  }

  private void report(SimulatedDomain domain, String change) {
    events.accept(
        new DomainEvent(
            domain.uuid, "event 'lifecycle' for domain '" + domain.name + "': " + change));
  }
}

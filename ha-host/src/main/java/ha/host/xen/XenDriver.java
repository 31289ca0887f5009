package ha.host.xen;

import static ha.host.ToolText.concat;

import ha.host.HypervisorDriver;
import ha.host.ToolQuery;
import ha.host.VmCounters;
import ha.host.domain.CdDrive;
import ha.host.domain.VmRenderer;
import ha.model.system.OptionalFiles;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The commands of {@code xl} and XenStore. A domain is given by its name or ID. */
public final class XenDriver implements HypervisorDriver {
  public static final String PROGRAM = "xl";
  public static final XenDriver XL = new XenDriver();

  /** The line of {@link #events} for a new domain. */
  public static final String DOMAIN_CREATED = "@introduceDomain";

  /** Xen's libraries log "LIBRARY: error: FILE:LINE:FUNCTION: MESSAGE". */
  private static final Pattern ERROR_PREFIX = Pattern.compile("^\\w+: error: (\\S+:\\d+:\\w+: )?");

  private static final Pattern COUNTER = Pattern.compile("[0-9]{1,18}");
  private static final int SECTOR_BYTES = 512;

  /** The QEMU process that was started for a domain. XenStore keeps the entry after its exit. */
  public record DeviceModel(boolean hvm, long pid) {}

  private XenDriver() {}

  public ToolQuery<XenInfo> info() {
    return new ToolQuery<>(xl("info"), XenInfo::new);
  }

  /** Includes dom0. */
  public ToolQuery<List<Domain>> domains() {
    return new ToolQuery<>(
        xl("list", "-v"),
        output ->
            DomainList.read(output)
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "an incomplete list" + DomainList.strange(output))));
  }

  /** Prints a line at its start, and whenever any domain shuts down, crashes or is destroyed. */
  public List<String> events() {
    return List.of("xenstore-watch", DOMAIN_CREATED, "@releaseDomain");
  }

  /** Prints a line at its start, and at each change of the key that asks a guest to suspend. */
  public List<String> controlEvents(int domain) {
    return List.of("xenstore-watch", "/local/domain/" + domain + "/control/shutdown");
  }

  @Override
  public ToolQuery<Optional<ListedGuest>> find(String name) {
    return domains()
        .map(all ->
            all.stream()
                .filter(domain -> domain.name().equals(name))
                .map(domain -> new ListedGuest(domain.id(), domain.mayRun()))
                .findFirst());
  }

  @Override
  public ToolQuery<Boolean> isActive(VmRecord vm) {
    // A converted VM gets a random UUID at each start.
    Predicate<Domain> isOurs =
        vm.platform().randomUuid().isPresent()
            ? domain -> domain.name().equals(vm.name().value())
            : domain -> domain.uuid().equals(Optional.of(vm.uuid()));
    return domains().map(all -> all.stream().anyMatch(isOurs));
  }

  @Override
  public ToolQuery<String> describe(VmRecord vm) {
    return json(vm.name().value());
  }

  /** The configuration of a running domain. */
  public ToolQuery<String> json(String domain) {
    return ToolQuery.text(xl("list", "--long", domain));
  }

  /** Lets xl parse a configuration, including its disk and network specifications. */
  public ToolQuery<String> dryRun(String file) {
    return ToolQuery.text(xl("-N", "create", "--quiet", file));
  }

  public List<String> create(Path file) {
    return xl("create", file.toString());
  }

  /** Presses the power button if the guest has no Xen drivers. */
  public List<String> shutdown(String domain) {
    return xl("shutdown", "-F", domain);
  }

  public List<String> destroy(String domain) {
    return xl("destroy", domain);
  }

  public List<String> rename(String domain, String name) {
    return xl("rename", domain, name);
  }

  @Override
  public List<String> pause(String domain) {
    return xl("pause", domain);
  }

  @Override
  public List<String> resume(String domain) {
    return xl("unpause", domain);
  }

  /** Needs Xen 4.20. {@link #resume} has no effect on a suspended domain. */
  public List<String> resumeSuspended(String domain) {
    return xl("resume", domain);
  }

  public List<String> migrate(int domain, List<String> ssh, String host) {
    return xl("migrate", "-s", String.join(" ", ssh), Integer.toString(domain), host);
  }

  @Override
  public List<String> console(String name) {
    return xl("console", "--", name);
  }

  @Override
  public List<String> changeCd(VmRecord vm) {
    String drive = new CdDrive(vm).address();
    return vm.spec()
        .iso()
        .map(iso -> xl("cd-insert", vm.name().value(), drive, iso))
        .orElse(xl("cd-eject", vm.name().value(), drive));
  }

  /**
   * Whether QEMU has created the Xen backend of the CD drive. QEMU 7.2 cannot create it for an
   * empty drive, and then crashes at {@code cd-insert}.
   */
  public ToolQuery<Boolean> hasCdBackend(VmRecord vm) {
    String node = new CdDrive(vm).address() + "-raw";
    return ToolQuery.lines(xl("qemu-monitor-command", vm.name().value(), "info block"))
        .map(lines -> lines.stream().anyMatch(line -> line.startsWith(node)));
  }

  /** Fails for a domain without QEMU, and for one whose QEMU is in a stub domain. */
  public ToolQuery<DeviceModel> deviceModel(int domain) {
    return ToolQuery.lines(
            List.of(
                "xenstore-read",
                "/libxl/" + domain + "/type",
                "/local/domain/" + domain + "/image/device-model-pid"))
        .map(lines -> {
          if (lines.size() != 2) {
            throw new IllegalArgumentException("expected a type and a process ID");
          }
          return new DeviceModel(lines.getFirst().equals("hvm"), Long.parseLong(lines.getLast()));
        });
  }

  @Override
  public List<String> attach(VmRecord vm, VmDevice device) {
    String text = VmRenderer.of(vm.hypervisor()).device(vm, device);
    // Unlike a configuration file, network-attach takes one setting per argument.
    return device.type() == DeviceType.DISK
        ? xl("block-attach", vm.name().value(), text)
        : concat(xl("network-attach", vm.name().value()), text.split(","));
  }

  @Override
  public List<String> detach(VmRecord vm, VmDevice device) {
    return xl(
        device.type() == DeviceType.DISK ? "block-detach" : "network-detach",
        vm.name().value(),
        device.address());
  }

  @Override
  public List<List<String>> update(VmRecord vm, VmDevice device) {
    return List.of(detach(vm, device), attach(vm, device));
  }

  /**
   * The first errors in a command's output name the cause. The last ones come from xl's cleanup.
   */
  public String firstErrors(String output) {
    List<String> errors =
        output
            .lines()
            .dropWhile(line -> !ERROR_PREFIX.matcher(line).find())
            .limit(3)
            .map(line -> ERROR_PREFIX.matcher(line).replaceFirst(""))
            .toList();
    return errors.isEmpty() ? output : String.join("\n", errors);
  }

  /** Also reads the disk and network counters from sysfs. Devices that QEMU provides have none. */
  public ToolQuery<List<Domain>> domainsWithCounters(Path root) {
    return domains()
        .map(all -> {
          List<Path> disks =
              OptionalFiles.entries(root.resolve("sys/bus/xen-backend/devices"), "*");
          List<Path> ports = OptionalFiles.entries(root.resolve("sys/class/net"), "*");
          return all.stream().map(domain -> withCounters(domain, disks, ports)).toList();
        });
  }

  private static Domain withCounters(Domain domain, List<Path> disks, List<Path> ports) {
    String disk = "vbd-" + domain.id() + "-";
    String port = "vif" + domain.id() + ".";
    VmCounters listed = domain.counters();
    return domain.with(
        new VmCounters(
            listed.cpus(),
            listed.cpuMillis(),
            listed.memoryBytes(),
            total(disks, disk, "rd_sect").map(sectors -> sectors * SECTOR_BYTES),
            total(disks, disk, "wr_sect").map(sectors -> sectors * SECTOR_BYTES),
            // The guest receives the packets that the host's port transmits.
            total(ports, port, "tx_bytes"),
            total(ports, port, "rx_bytes")));
  }

  private static Optional<Long> total(List<Path> devices, String prefix, String counter) {
    return devices.stream()
        .filter(device -> device.getFileName().toString().startsWith(prefix))
        .flatMap(device -> OptionalFiles.text(device.resolve("statistics/" + counter)).stream())
        .filter(COUNTER.asMatchPredicate())
        .map(Long::valueOf)
        .reduce(Long::sum);
  }

  private static List<String> xl(String... arguments) {
    return concat(List.of(PROGRAM), arguments);
  }
}

package ha.host.libvirt;

import static ha.host.ToolText.concat;

import ha.host.HypervisorDriver;
import ha.host.ToolQuery;
import ha.host.ToolText;
import ha.host.domain.BufferedDisks;
import ha.host.domain.CdDrive;
import ha.host.domain.CpuModels;
import ha.host.domain.VmRenderer;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.xml.XmlTree;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@code virsh} commands for one libvirt daemon. A domain is given by its name, UUID or ID. */
public record LibvirtDriver(String uri) implements HypervisorDriver {
  public static final String PROGRAM = "virsh";
  public static final LibvirtDriver SYSTEM = new LibvirtDriver(GuestDigest.DEFAULT_CONNECTION);

  private static final String SEPARATOR = "=end-of-query=";
  private static final Pattern THAWED = Pattern.compile("Thawed [1-9]");

  /**
   * With {@code --nowait}, a busy domain has fewer counters, and does not delay the others. {@code
   * --block} is left out, because it makes QEMU stat each image, which freezes the guest if that
   * file system hangs.
   */
  private static final List<String> ALL_STATS =
      List.of(
          "domstats", "--nowait", "--state", "--cpu-total", "--vcpu", "--balloon", "--interface");

  // ---- the host

  public ToolQuery<HostCapabilities> capabilities() {
    return new ToolQuery<>(virsh("capabilities"), HostCapabilities::parse);
  }

  public ToolQuery<DomainCapabilities> domainCapabilities(GuestPlatform platform) {
    return new ToolQuery<>(
        concat(virsh("domcapabilities"), platform.options()),
        xml -> new DomainCapabilities(xml, XmlTree.parse(xml)));
  }

  /** Fails if the host cannot provide the CPU that the XML file describes. */
  public ToolQuery<String> compareCpu(GuestPlatform platform, String file) {
    return ToolQuery.text(
        concat(virsh("hypervisor-cpu-compare", "--error", "--file=" + file), platform.options()));
  }

  public List<String> compareCpuModel(GuestPlatform platform, String model) {
    return withInput(CpuModels.element(model), compareCpu(platform, "/dev/stdin").words());
  }

  public ToolQuery<Optional<Long>> availableMemoryMib() {
    return new ToolQuery<>(
        virsh("nodememstats"),
        stats ->
            Stream.of("free", "buffers", "cached")
                .flatMap(key -> ToolText.number(stats, key).stream())
                .reduce(Long::sum)
                .map(kib -> kib >> 10));
  }

  public ToolQuery<List<String>> activeNetworks() {
    return ToolQuery.lines(virsh("net-list", "--name"));
  }

  public ToolQuery<List<String>> interfaces() {
    return ToolQuery.lines(virsh("iface-list", "--all"))
        .map(rows -> rows.stream().map(row -> row.split(" ", 2)[0]).toList());
  }

  /**
   * Lets libvirt build QEMU's command line, which checks the devices, the machine type and the CPU.
   * It opens no disk.
   */
  public ToolQuery<String> dryRun(String file) {
    return ToolQuery.text(virsh("domxml-to-native", "qemu-argv", "--xml", file));
  }

  // ---- all domains

  public ToolQuery<List<String>> activeNames() {
    return ToolQuery.lines(virsh("list", "--name"));
  }

  public ToolQuery<List<String>> activeUuids() {
    return ToolQuery.lines(virsh("list", "--uuid"));
  }

  public ToolQuery<List<String>> allNames() {
    return ToolQuery.lines(virsh("list", "--all", "--name"));
  }

  public ToolQuery<List<String>> persistentNames() {
    return ToolQuery.lines(virsh("list", "--all", "--persistent", "--name"));
  }

  /** Includes the domains that are shut off. */
  public ToolQuery<Map<String, String>> namesByUuid() {
    return ToolQuery.lines(virsh("list", "--all", "--uuid", "--name"))
        .map(rows ->
            rows.stream()
                .map(row -> row.split(" +", 2))
                .collect(
                    Collectors.toMap(
                        words -> words[0], words -> words[words.length - 1], (first, _) -> first)));
  }

  /** The active domains by name. The counters need an answer from each QEMU; the states do not. */
  public ToolQuery<Map<String, DomainStats>> allStats(boolean withCounters) {
    return domstats(
            concat(withCounters ? ALL_STATS : List.of("domstats", "--state"), "--list-active"))
        .map(this::withProcessIo);
  }

  /** The memory that the active domains may use together. */
  public ToolQuery<Long> assignedMemoryBytes() {
    return domstats(List.of("domstats", "--balloon", "--list-active", "--nowait"))
        .map(all -> all.values().stream().mapToLong(DomainStats::maxMemoryBytes).sum());
  }

  /** Prints a {@link LifecycleEvent} for each change of any domain. */
  public List<String> events() {
    return virsh("event", "--loop", "--event=lifecycle");
  }

  // ---- one domain

  public List<String> eventsOf(String domain) {
    return concat(events(), "--domain=" + domain);
  }

  /** Warnings from ssh can precede the state. */
  public ToolQuery<DomainState> state(String domain) {
    return ToolQuery.lines(virsh("domstate", "--reason", domain))
        .map(lines -> new DomainState(lines.isEmpty() ? "" : lines.getLast()));
  }

  public ToolQuery<DomainStats> stats(String domain) {
    return domstats(concat(ALL_STATS, "--block", "--", domain))
        .map(this::withProcessIo)
        .map(LibvirtDriver::only);
  }

  public ToolQuery<Long> diskRequests(String domain) {
    return domstats(List.of("domstats", "--block", domain)).map(all -> only(all).diskRequests());
  }

  @Override
  public ToolQuery<Optional<ListedGuest>> find(String name) {
    return ToolQuery.lines(virsh("list"))
        .map(rows ->
            rows.stream()
                .map(row -> row.split("\\s+", -1))
                .filter(words ->
                    words.length >= 3 && words[1].equals(name) && words[0].matches("[0-9]{1,9}"))
                .map(words ->
                    new ListedGuest(Integer.parseInt(words[0]), words[2].equals("running")))
                .findFirst());
  }

  @Override
  public ToolQuery<Boolean> isActive(VmRecord vm) {
    return activeUuids().map(all -> all.contains(vm.uuid()));
  }

  @Override
  public ToolQuery<String> describe(VmRecord vm) {
    return xml(vm.uuid());
  }

  public ToolQuery<String> xml(String domain) {
    return ToolQuery.text(virsh("dumpxml", domain));
  }

  /** The XML for a start on any host, including passwords. */
  public ToolQuery<String> portableXml(String domain) {
    return ToolQuery.text(virsh("dumpxml", "--migratable", "--security-info", domain));
  }

  public List<String> create(Path file) {
    return virsh("create", file.toString());
  }

  /** Starts QEMU with a paused guest. libvirt destroys the domain when virsh exits. */
  public ToolQuery<String> testStart(String file) {
    return ToolQuery.text(virsh("create", file, "--paused", "--autodestroy"));
  }

  public List<String> shutdown(String domain) {
    return virsh("shutdown", domain);
  }

  public List<String> destroy(String domain) {
    return virsh("destroy", domain);
  }

  public List<String> undefine(String domain) {
    return virsh("undefine", "--keep-nvram", "--domain=" + domain);
  }

  @Override
  public List<String> pause(String domain) {
    return verbose("suspend", domain);
  }

  @Override
  public List<String> resume(String domain) {
    return verbose("resume", domain);
  }

  public List<String> wakeUp(String domain) {
    return virsh("dompmwakeup", domain);
  }

  @Override
  public List<String> console(String name) {
    return virsh("console", "--", name);
  }

  public LibvirtMigration migration(String uuid) {
    return new LibvirtMigration(this, uuid);
  }

  // ---- devices

  public List<String> resizeDisk(String domain, String path, long bytes) {
    return virsh("blockresize", domain, path, bytes + "B");
  }

  @Override
  public List<String> changeCd(VmRecord vm) {
    return changeDevice(vm, new CdDrive(vm).definition(), "update-device", "--force");
  }

  @Override
  public List<String> attach(VmRecord vm, VmDevice device) {
    return changeDevice(vm, text(vm, device), "attach-device");
  }

  /** Attaches a disk as one of the {@link BufferedDisks}. */
  public List<String> attachBuffered(VmRecord vm, VmDevice disk) {
    return changeDevice(
        vm, BufferedDisks.in(text(vm, disk), List.of(disk.source())), "attach-device");
  }

  @Override
  public List<String> detach(VmRecord vm, VmDevice device) {
    return changeDevice(vm, text(vm, device), "detach-device");
  }

  @Override
  public List<List<String>> update(VmRecord vm, VmDevice device) {
    return List.of(changeDevice(vm, text(vm, device), "update-device"));
  }

  private List<String> changeDevice(VmRecord vm, String xml, String... command) {
    return withInput(xml, concat(virsh(command), vm.uuid(), "/dev/stdin", "--live"));
  }

  private static String text(VmRecord vm, VmDevice device) {
    return VmRenderer.of(vm.hypervisor()).device(vm, device);
  }

  // ---- the guest agent

  public List<String> pingAgent(String domain, Duration timeout) {
    return askAgent(domain, timeout, "guest-ping");
  }

  public ToolQuery<Boolean> isThawed(String domain, Duration timeout) {
    return ToolQuery.text(askAgent(domain, timeout, "guest-fsfreeze-status"))
        .map(answer -> answer.contains("\"thawed\""));
  }

  /** An agent refuses this command, like most others, while the guest is frozen. */
  public List<String> guestTime(String domain, Duration timeout) {
    return askAgent(domain, timeout, "guest-get-time");
  }

  private List<String> askAgent(String domain, Duration timeout, String command) {
    return virsh(
        "qemu-agent-command",
        "--timeout=" + timeout.toSeconds(),
        domain,
        "{\"execute\":\"" + command + "\"}");
  }

  /** False while the guest boots, and after its agent was stopped. */
  public ToolQuery<Boolean> isAgentConnected(String domain) {
    return xml(domain)
        .map(xml ->
            XmlTree.parse(xml).all("devices/channel/target").stream()
                .map(XmlTree::attributes)
                .anyMatch(target ->
                    "org.qemu.guest_agent.0".equals(target.get("name"))
                        && "connected".equals(target.get("state"))));
  }

  /**
   * {@code virsh domifaddr} has no timeout, so a hung agent would keep the lock that a shutdown or
   * a snapshot needs.
   */
  public ToolQuery<List<GuestAddress>> addresses(String domain) {
    return new ToolQuery<>(
        virsh(
            "qemu-agent-command",
            "--timeout=2",
            "--",
            domain,
            "{\"execute\":\"guest-network-get-interfaces\"}"),
        GuestAddress::parse);
  }

  public List<String> freeze(String domain) {
    return verbose("domfsfreeze", domain);
  }

  /** The result is true if the guest was still frozen. */
  public ToolQuery<Boolean> thaw(String domain) {
    return new ToolQuery<>(verbose("domfsthaw", domain), output -> THAWED.matcher(output).find());
  }

  // ---- several commands over one connection

  /** Only the last query determines the exit code. */
  public ToolQuery<BatchOutput> batch(ToolQuery<?>... queries) {
    List<List<String>> commands = Stream.of(queries).map(ToolQuery::words).toList();
    return new ToolQuery<>(
        script(commands, "; echo " + SEPARATOR + "; "),
        all -> {
          String[] outputs = all.split(SEPARATOR, -1);
          return outputs.length != commands.size()
              ? BatchOutput.FAILED
              : new BatchOutput(
                  IntStream.range(0, outputs.length)
                      .boxed()
                      .collect(Collectors.toMap(commands::get, i -> outputs[i].strip())));
        });
  }

  /** Only {@code last} determines the exit code. */
  public List<String> sequence(List<List<String>> first, List<String> last) {
    return script(Stream.concat(first.stream(), Stream.of(last)).toList(), "; ");
  }

  /**
   * Connects, and then waits for {@link LibvirtMigration#resumeInput} on a named pipe. The result
   * is true if the domain runs.
   */
  public ToolQuery<Boolean> resumeSession(Path pipe) {
    return new ToolQuery<>(
        concat(List.of("sh", "-c", "exec \"$@\" <\"$0\"", pipe.toString()), virsh()),
        output -> output.lines().anyMatch(line -> line.endsWith("running")));
  }

  private List<String> script(List<List<String>> commands, String delimiter) {
    return virsh(
        commands.stream()
            .map(words ->
                words.stream()
                    .dropWhile(virsh()::contains)
                    .map(word -> "'" + word.replace("'", "'\\''") + "'")
                    .collect(Collectors.joining(" ")))
            .collect(Collectors.joining(delimiter)));
  }

  private ToolQuery<Map<String, DomainStats>> domstats(List<String> arguments) {
    return new ToolQuery<>(concat(verbose(), arguments), DomainStats::parse);
  }

  private Map<String, DomainStats> withProcessIo(Map<String, DomainStats> all) {
    if (equals(SYSTEM)) {
      all.replaceAll((name, stats) -> stats.withProcessIo(name, Path.of("/")));
    }
    return all;
  }

  private static DomainStats only(Map<String, DomainStats> all) {
    return all.values().stream()
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the domain is missing"));
  }

  private static List<String> withInput(String input, List<String> command) {
    return concat(List.of("sh", "-c", "printf %s \"$0\" | \"$@\"", input), command);
  }

  List<String> virsh(String... arguments) {
    return concat(List.of(PROGRAM, "--quiet", "--connect=" + uri), arguments);
  }

  /** Also prints headings and confirmations. */
  private List<String> verbose(String... arguments) {
    return concat(List.of(PROGRAM, "--connect=" + uri), arguments);
  }
}

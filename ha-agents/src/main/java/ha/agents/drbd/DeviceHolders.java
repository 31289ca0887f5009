package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.model.Phrases;
import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds everything that keeps a DRBD device open. It reads only {@code /proc} and {@code /sys}, so
 * a hanging disk or mount cannot block it.
 *
 * @param system the root directory
 */
public record DeviceHolders(Path system) {
  /** 147 is the registered major device number of DRBD. */
  private static final Pattern MOUNT =
      Pattern.compile("(?m)^\\d+ \\d+ 147:(\\d{1,7}) \\S+ (\\S+) ");

  private static final Pattern DEVICE =
      Pattern.compile("(?:/dev/|.*/sys/block/)drbd(\\d{1,7})(?: \\(deleted\\))?");

  /** Only these run a guest, unlike qemu-img and qemu-nbd. */
  private static final Pattern QEMU = Pattern.compile("qemu-(system-|kvm|dm).*");

  /** libvirt can lock a guest's disks through this daemon. */
  private static final String LOCK_DAEMON = "virtlockd";

  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /** One holder of the device with this minor number. */
  public sealed interface DeviceHolder {
    int minor();

    String text();
  }

  /** A mount or a stacked device, with the command that removes it. */
  record KernelHolder(int minor, String text, List<String> removal) implements DeviceHolder {}

  record ProcessHolder(int minor, long pid, String program) implements DeviceHolder {
    @Override
    public String text() {
      return "process " + pid + " (" + program + ")";
    }

    boolean isHypervisor() {
      return isQemu() || program.startsWith(LOCK_DAEMON);
    }

    private boolean isQemu() {
      return QEMU.matcher(program).matches();
    }

    private boolean competesWith(ProcessHolder other) {
      return isQemu() && other.isQemu() && minor == other.minor && pid != other.pid;
    }
  }

  /** The mounts and stacked devices of all DRBD devices. */
  public List<DeviceHolder> inKernel() {
    List<DeviceHolder> found = new ArrayList<>(mounts());
    for (Path device : OptionalFiles.entries(system.resolve("sys/block"), "{drbd,loop}*")) {
      OptionalFiles.text(device.resolve("loop/backing_file"))
          .flatMap(file -> minor(file.strip()))
          .ifPresent(minor -> found.add(loop(minor, "/dev/" + device.getFileName())));
      minor(device.toString())
          .ifPresent(minor ->
              OptionalFiles.entries(device.resolve("holders"), "*")
                  .forEach(holder -> found.add(stacked(minor, holder))));
    }
    return found;
  }

  /**
   * The processes other than this daemon and each device's VM. If several QEMUs have opened a
   * device, it lists all of them. This reads every file descriptor of the host.
   */
  public List<DeviceHolder> foreignProcesses() {
    List<ProcessHolder> all = processes();
    return all.stream()
        .filter(process -> !process.isHypervisor() || all.stream().anyMatch(process::competesWith))
        .filter(process -> process.pid() != ProcessHandle.current().pid())
        .<DeviceHolder>map(process -> process)
        .toList();
  }

  /** The holders of one resource's devices. */
  public static List<DeviceHolder> of(DrbdState state, List<? extends DeviceHolder> all) {
    return all.stream()
        .filter(one -> state.volumes().stream().anyMatch(volume -> volume.minor() == one.minor()))
        .<DeviceHolder>map(one -> one)
        .toList();
  }

  public static String text(List<DeviceHolder> holders) {
    return Phrases.few(holders.stream().map(DeviceHolder::text).distinct().toList(), 8, ", ");
  }

  /** A message suffix that lists all holders; empty if none was found. */
  String sentence(DrbdState state) {
    List<DeviceHolder> found = new ArrayList<>(of(state, inKernel()));
    found.addAll(of(state, processes()));
    return found.isEmpty() ? "" : "; the device is in use by " + text(found);
  }

  private List<DeviceHolder> mounts() {
    return MOUNT
        .matcher(OptionalFiles.anyText(system.resolve("proc/self/mountinfo")).orElse(""))
        .results()
        .<DeviceHolder>map(mount -> {
          String point = ESCAPE.matcher(mount.group(2)).replaceAll(DeviceHolders::unescaped);
          return new KernelHolder(
              Integer.parseInt(mount.group(1)), "the mount " + point, List.of("umount", point));
        })
        .toList();
  }

  private static String unescaped(MatchResult octal) {
    return Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8)));
  }

  private static DeviceHolder loop(int minor, String device) {
    return new KernelHolder(
        minor, "the loop device " + device, List.of("losetup", "--detach", device));
  }

  /** If a mapping is open, {@code --force} replaces its table, which also closes the device. */
  private DeviceHolder stacked(int minor, Path holder) {
    String name = String.valueOf(holder.getFileName());
    return OptionalFiles.text(system.resolve("sys/block/" + name + "/dm/name"))
        .map(String::strip)
        .map(mapping ->
            new KernelHolder(
                minor,
                "the mapping /dev/mapper/" + mapping,
                List.of("dmsetup", "remove", "--force", "--", mapping)))
        .orElseGet(() ->
            new KernelHolder(
                minor, "the device /dev/" + name, List.of("mdadm", "--stop", "/dev/" + name)));
  }

  private List<ProcessHolder> processes() {
    List<ProcessHolder> found = new ArrayList<>();
    for (Path process : OptionalFiles.entries(system.resolve("proc"), "[1-9]*")) {
      for (Path descriptor : OptionalFiles.entries(process.resolve("fd"), "*")) {
        OptionalFiles.target(descriptor)
            .flatMap(file -> minor(file.toString()))
            .ifPresent(minor -> holder(minor, process).ifPresent(found::add));
      }
    }
    return found;
  }

  /** QEMU can change its process name, so this uses its program. Empty if it has exited. */
  private static Optional<ProcessHolder> holder(int minor, Path process) {
    return OptionalFiles.target(process.resolve("exe"))
        .map(program ->
            new ProcessHolder(
                minor,
                Long.parseLong(String.valueOf(process.getFileName())),
                String.valueOf(program.getFileName())));
  }

  private static Optional<Integer> minor(String path) {
    Matcher device = DEVICE.matcher(path);
    return device.matches() ? Optional.of(Integer.valueOf(device.group(1))) : Optional.empty();
  }
}

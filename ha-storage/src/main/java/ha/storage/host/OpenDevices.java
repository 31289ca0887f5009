package ha.storage.host;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.api.job.HostInventory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the users of DRBD devices. DRBD 8.4 does not report whether a device is open. */
public record OpenDevices(StorageHost host) {
  private static final int DRBD_MAJOR = 147;
  private static final String XEN_BACKENDS = "/sys/bus/xen-backend/devices";

  /** How each of these devices is used, by its path. */
  public SortedMap<String, String> among(List<Integer> minors)
      throws IOException, InterruptedException {
    SortedMap<String, String> open = new TreeMap<>();
    if (minors.isEmpty()) {
      return open;
    }
    Map<String, String> mounted = new TreeMap<>();
    host.read("/proc/mounts")
        .orElse("")
        .lines()
        .map(line -> line.split(" ", 3))
        .filter(fields -> fields.length == 3)
        .forEach(fields -> mounted.putIfAbsent(fields[0], fields[1].replace("\\040", " ")));
    List<String> xenDisks = xenDisks();
    List<String> ofProcesses = ofProcesses();
    for (int minor : minors) {
      String device = "/dev/drbd" + minor;
      String directory = mounted.get(device);
      if (directory != null) {
        open.put(device, "mounted");
        userOf(directory)
            .ifPresent(pid ->
                open.put(
                    HostInventory.filesOn(device), "used by process " + pid + ", in " + directory));
      } else if (xenDisks.contains("%x:%x".formatted(DRBD_MAJOR, minor))) {
        open.put(device, "attached to a Xen VM");
      } else if (ofProcesses.contains(device)) {
        open.put(device, "open in a process");
      } else if (!host.list("/sys/block/drbd" + minor + "/holders").isEmpty()) {
        open.put(device, "used by another block device, such as a logical volume");
      }
    }
    return open;
  }

  /** Their major and minor numbers, in hexadecimal. */
  private List<String> xenDisks() throws IOException, InterruptedException {
    List<String> numbers = new ArrayList<>();
    for (String backend : host.list(XEN_BACKENDS)) {
      host.read(XEN_BACKENDS + "/" + backend + "/physical_device")
          .map(String::strip)
          .ifPresent(numbers::add);
    }
    return numbers;
  }

  /** A process that has an open file or its working directory there. */
  Optional<String> userOf(String directory) throws InterruptedException {
    String script =
        "find /proc/[0-9]*/fd /proc/[0-9]*/cwd -maxdepth 1 \\( -lname \"$1\" -o -lname \"$1/*\" \\)"
            + " -print -quit";
    Command find =
        Command.of(List.of("sh", "-c", script, "sh", directory), Tools.environment()).forParsing();
    return host.run(find, Duration.ofSeconds(30))
        .output()
        .lines()
        .filter(link -> link.startsWith("/proc/"))
        .map(link -> link.split("/", -1)[2])
        .findFirst();
  }

  /** The exit code is ignored, because processes end while they are searched. */
  private List<String> ofProcesses() throws InterruptedException {
    String script = "find /proc/[0-9]*/fd -maxdepth 1 -lname '/dev/drbd*' -printf '%l\\n'";
    Command find = Command.of(List.of("sh", "-c", script), Tools.environment()).forParsing();
    return host.run(find, Duration.ofSeconds(30)).output().lines().toList();
  }
}

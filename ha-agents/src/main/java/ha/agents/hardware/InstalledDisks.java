package ha.agents.hardware;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the internal disks by model and identifier, because "sda" can change at each boot. */
final class InstalledDisks {
  private static final Pattern DISK = Pattern.compile("[sv]d[a-z]+|nvme\\d+n\\d+");

  /** USB, iSCSI and Fibre Channel disks are attached and removed in normal operation. */
  private static final Pattern EXTERNAL = Pattern.compile("/(usb\\d+|session\\d+|rport-[^/]+)/");

  private static final Set<String> DEAD = Set.of("offline", "transport-offline", "dead");
  private static final int MAX_DISKS = 128;

  private InstalledDisks() {}

  static List<String> in(Path sys) {
    Map<String, Integer> counts = new HashMap<>();
    List<String> names = new ArrayList<>();
    for (Path disk : SysFs.list(sys.resolve("block"))) {
      if (DISK.matcher(SysFs.name(disk)).matches() && isInternal(disk) && isAlive(disk)) {
        // Disks without an identifier can only be counted.
        String name = name(disk);
        int count = counts.merge(name, 1, Integer::sum);
        names.add(count == 1 ? name : name + " #" + count);
      }
    }
    return names.stream().sorted().limit(MAX_DISKS).toList();
  }

  private static boolean isInternal(Path disk) {
    try {
      return !EXTERNAL.matcher(disk.toRealPath().toString()).find();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isAlive(Path disk) {
    return !SysFs.text(disk.resolve("size")).equals("0")
        && !DEAD.contains(SysFs.text(disk.resolve("device/state")));
  }

  private static String name(Path disk) {
    String id =
        Stream.of("device/serial", "device/wwid", "wwid", "serial")
            .map(file -> SysFs.text(disk.resolve(file)))
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse("");
    String name =
        (SysFs.text(disk.resolve("device/model")) + " " + id).replaceAll("[^!-~]+", " ").strip();
    return name.isEmpty() ? "unnamed" : "%.120s".formatted(name);
  }
}

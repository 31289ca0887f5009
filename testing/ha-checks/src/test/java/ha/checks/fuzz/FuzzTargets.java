package ha.checks.fuzz;

import ha.api.HttpTarget;
import ha.membership.links.LinkTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** All fuzz targets by name. */
public final class FuzzTargets {
  static final SortedMap<String, Callable<FuzzTarget>> ALL =
      new TreeMap<>(
          Map.<String, Callable<FuzzTarget>>ofEntries(
              Map.entry("agent-output", AgentOutputTarget::new),
              Map.entry("backup", BackupTarget::new),
              Map.entry("cib", ImportTarget::cib),
              Map.entry("corosync", ImportTarget::corosync),
              Map.entry("crm", ImportTarget::crm),
              Map.entry("heartbeat", ImportTarget::heartbeat),
              Map.entry("http", HttpTarget::new),
              Map.entry("image", ImageTarget::new),
              Map.entry("ipmi", IpmiTarget::new),
              Map.entry("json", JsonTarget::new),
              Map.entry("keepalived", ImportTarget::keepalived),
              Map.entry("link", LinkTarget::new),
              Map.entry("log", LogTarget::new),
              Map.entry("message", MessageTarget::new),
              Map.entry("ova", OvaTarget::new),
              Map.entry("redfish", RedfishTarget::new),
              Map.entry("sensor", SensorTarget::new),
              Map.entry("tpm", TpmStateTarget::new)));

  private FuzzTargets() {}

  static FuzzTarget open(String name) throws Exception {
    Callable<FuzzTarget> factory = ALL.get(name);
    if (factory == null) {
      throw new IllegalArgumentException(
          "no fuzz target '" + name + "'; there are " + ALL.keySet());
    }
    return factory.call();
  }

  /** Writes the seeds of each target into a directory with its name, below {@code args[0]}. */
  public static void main(String[] args) throws Exception {
    for (String name : ALL.keySet()) {
      Path directory = Files.createDirectories(Path.of(args[0], name));
      try (FuzzTarget target = open(name)) {
        List<byte[]> seeds = target.seeds();
        for (int i = 0; i < seeds.size(); i++) {
          Files.write(directory.resolve("seed-" + i), seeds.get(i));
        }
      }
    }
  }
}

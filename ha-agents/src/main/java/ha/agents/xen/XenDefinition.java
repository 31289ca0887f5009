package ha.agents.xen;

import ha.agents.vm.VmDefinition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An {@code xl} configuration, for {@code hactl vm}. */
public record XenDefinition(String text) implements VmDefinition {
  private static final Pattern RUNNING_DISK = Pattern.compile("\"pdev_path\": *\"([^\"]+)\"");
  private static final Pattern MAC_ADDRESS = Pattern.compile("(?m)mac *= *([\\p{XDigit}:]{17})");

  @Override
  public List<String> macAddresses() {
    return MAC_ADDRESS.matcher(text).results().map(match -> match.group(1)).toList();
  }

  @Override
  public long memoryBytes() {
    return DomainConfig.read(text).memoryMib().orElse(0L) << 20;
  }

  @Override
  public int cpus() {
    return Math.clamp(DomainConfig.cpus(text), 1, Integer.MAX_VALUE);
  }

  @Override
  public List<String> writableDisks() {
    return DomainConfig.writableDisks(text);
  }

  @Override
  public List<String> problems(String name) {
    return DomainConfig.read(text).name().equals(Optional.of(name))
        ? List.of()
        : List.of("the configuration does not set name = \"" + name + "\"");
  }

  @Override
  public boolean hasPassword() {
    return text.contains("vncpasswd") || text.contains("spicepasswd");
  }

  @Override
  public VmDefinition withMemory(long mib) {
    return with("memory|maxmem", mib);
  }

  @Override
  public VmDefinition withCpus(int count) {
    return with("vcpus|maxvcpus", count);
  }

  /**
   * Why this text is not the one from which a domain was started.
   *
   * @param running the output of {@code xl list --long} for that domain
   */
  public Optional<String> difference(String running) {
    DomainConfig config = DomainConfig.read(text);
    return config
        .uuid()
        .filter(uuid -> !running.contains(uuid))
        .map(uuid -> "the running VM does not have the UUID " + uuid)
        .or(() ->
            RUNNING_DISK
                .matcher(running)
                .results()
                .map(match -> match.group(1))
                .filter(disk -> !config.disks().contains(disk))
                .findFirst()
                .map(disk -> "the running VM also has the disk " + disk));
  }

  private VmDefinition with(String keys, long value) {
    return new XenDefinition(
        text.replaceAll("(?m)^([ \\t]*(?:" + keys + ")\\s*=\\s*['\"]?)\\w+", "$1" + value));
  }
}

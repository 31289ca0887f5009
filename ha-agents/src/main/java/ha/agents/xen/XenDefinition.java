package ha.agents.xen;

import ha.agents.vm.VmDefinition;
import java.util.List;
import java.util.Optional;

/** An {@code xl} configuration, for {@code hactl vm}. */
public record XenDefinition(String text) implements VmDefinition {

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

  private VmDefinition with(String keys, long value) {
    return new XenDefinition(
        text.replaceAll("(?m)^([ \\t]*(?:" + keys + ")\\s*=\\s*['\"]?)\\w+", "$1" + value));
  }
}

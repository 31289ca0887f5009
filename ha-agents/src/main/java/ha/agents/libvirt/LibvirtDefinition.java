package ha.agents.libvirt;

import ha.agents.vm.VmDefinition;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

/** A domain's XML, for {@code hactl vm}. */
public final class LibvirtDefinition implements VmDefinition {
  private final DomainXml xml;

  /**
   * Parses the XML.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public LibvirtDefinition(String text) {
    try {
      this.xml = DomainXml.parse(text);
    } catch (XMLStreamException e) {
      throw new IllegalArgumentException(String.valueOf(e.getMessage()).replace('\n', ' '), e);
    }
  }

  @Override
  public String text() {
    return xml.text();
  }

  @Override
  public long memoryBytes() {
    return xml.memoryBytes();
  }

  @Override
  public int cpus() {
    return Math.clamp(xml.domain("").vcpus(), 1, Integer.MAX_VALUE);
  }

  /** A network or pool disk has no path, and is listed by its name. */
  @Override
  public List<String> writableDisks() {
    return xml.root().all("devices/disk").stream()
        .filter(disk -> disk.first("readonly").isEmpty())
        .flatMap(disk ->
            Stream.of("dev", "file", "name", "volume")
                .flatMap(attribute -> disk.attributes("source", attribute).stream()))
        .toList();
  }

  @Override
  public List<String> problems(String name) {
    return xml.problems(name);
  }

  @Override
  public List<String> macAddresses() {
    return xml.root().attributes("devices/interface/mac", "address");
  }

  @Override
  public boolean hasPassword() {
    return !xml.root().attributes("devices/graphics", "passwd").isEmpty();
  }

  @Override
  public VmDefinition withMemory(long mib) {
    requireAbsent("cpu/numa", "maxMemory");
    String size = "<$1 unit='MiB'>" + mib + "</$1>";
    return new LibvirtDefinition(
        text().replaceAll("<(memory|currentMemory)\\b[^<>]*>\\s*\\d+\\s*</\\1>", size));
  }

  @Override
  public VmDefinition withCpus(int count) {
    requireAbsent("cpu/numa", "cpu/topology", "cputune", "vcpus");
    return new LibvirtDefinition(
        text()
            .replaceFirst("(<vcpu\\b[^<>]*) current=['\"]\\d+['\"]", "$1")
            .replaceFirst("(<vcpu\\b[^<>]*>)\\s*\\d+\\s*<", "$1" + count + "<"));
  }

  private void requireAbsent(String... paths) {
    for (String path : paths) {
      if (xml.root().first(path).isPresent()) {
        throw new IllegalArgumentException("the element " + path + " would have to change too");
      }
    }
  }
}

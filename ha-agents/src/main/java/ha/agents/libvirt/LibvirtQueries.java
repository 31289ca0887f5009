package ha.agents.libvirt;
import ha.model.xml.InvalidXmlException;
import ha.pacemaker.cib.XmlElement;

import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Queries a libvirt daemon for a host check. */
public record LibvirtQueries(HostQueries queries, String uri) {
  private static final Pattern HOST_UUID = Pattern.compile("<host>\\s*<uuid>([^<]+)</uuid>");
  private static final Pattern SCRIPT =
      Pattern.compile("<(script|downscript)\\s+path\\s*=\\s*(?:'[^']*'|\"[^\"]*\")");

  public HypervisorState state() throws IOException, InterruptedException {
    List<String> domains = names(virsh("list", "--name"));
    String capabilities = optional("capabilities");
    String memory = queries.memoryInfo();
    long hugeKib =
        HostQueries.number(memory, "HugePages_Free") * HostQueries.number(memory, "Hugepagesize");
    return new HypervisorState(
        HostQueries.number(memory, "MemTotal") << 10,
        (HostQueries.number(memory, "MemAvailable") + hugeKib) << 10,
        domains,
        names(optional("net-list", "--name")),
        hostUuid(capabilities),
        lacksKvm(capabilities),
        capabilities.substring(Math.max(0, capabilities.indexOf("<guest>"))));
  }

  private static boolean lacksKvm(String capabilities) {
    try {
      List<String> types =
          XmlElement.parse(capabilities).attributes("guest/arch/domain", "type");
      return !types.isEmpty() && !types.contains("kvm");
    } catch (InvalidXmlException e) {
      return false;
    }
  }

  static Optional<String> hostUuid(String capabilities) {
    return HOST_UUID.matcher(capabilities).results().map(match -> match.group(1)).findFirst();
  }

  /** libvirt would run the scripts of network interfaces even in a dry run. */
  public static String withoutScripts(String xml) {
    return SCRIPT.matcher(xml).replaceAll("<$1");
  }

  /**
   * Lets libvirt build QEMU's command line, which checks the devices, the machine type and the CPU.
   * It opens no disk.
   */
  public void dryRun(String file) throws IOException, InterruptedException {
    if (uri.startsWith("qemu")) {
      virsh("domxml-to-native", "qemu-argv", "--xml", file);
    }
  }

  /** Not every libvirt has all drivers. */
  private String optional(String... arguments) throws IOException, InterruptedException {
    try {
      return virsh(arguments);
    } catch (HostQueries.QueryFailed e) {
      return "";
    }
  }

  private String virsh(String... arguments) throws IOException, InterruptedException {
    return queries.read(
        Stream.concat(Stream.of("virsh", "--quiet", "--connect=" + uri), Stream.of(arguments))
            .toList());
  }

  private static List<String> names(String output) {
    return output.lines().map(String::strip).filter(name -> !name.isEmpty()).toList();
  }
}

package ha.vm.simulated;

import ha.model.xml.XmlTree;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** An active guest of {@link SimulatedLibvirt} or {@link SimulatedXen}. */
public final class SimulatedDomain {
  public final String name;
  public int id;
  public String uuid;
  public int cpus = 2;
  public long memoryMib = 512;
  public Duration cpuTime = Duration.ZERO;
  public boolean paused;

  /** The ISO with which a Xen guest was started. */
  public Optional<String> firstCd = Optional.empty();

  public boolean frozen;
  public boolean hasAgent = true;

  /** The host's path by the guest's device name. An empty CD drive has an empty path. */
  public final SortedMap<String, String> disks = new TreeMap<>();

  /** The bridge by MAC address. */
  public final SortedMap<String, String> interfaces = new TreeMap<>();

  /** More fields for {@code virsh domstats}, such as {@code net.0.rx.bytes}. */
  public final SortedMap<String, Long> counters = new TreeMap<>();

  /** The definition of a libvirt guest, with the disks that were attached since its start. */
  public String xml = "";

  /** The metadata element that marks a libvirt guest during a migration. */
  String migrationMark = "";

  public SimulatedDomain(int id, String name) {
    this.id = id;
    this.name = name;
    uuid = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** libvirt identifies a disk by its target. */
  void changeDisk(String disk, boolean attached) {
    String target = XmlTree.parse(disk).attribute("target", "dev");
    xml =
        xml.replaceFirst("(?s)<disk (?:(?!</disk>).)*<target dev='" + target + "'.*?</disk>", "")
            .replace("</devices>", (attached ? disk : "") + "</devices>");
  }

  boolean hasNameOrId(String word) {
    return word.equals(name) || word.equals(Integer.toString(id));
  }
}

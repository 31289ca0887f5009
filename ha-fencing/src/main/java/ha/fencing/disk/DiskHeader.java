package ha.fencing.disk;

import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The first block of a fence disk.
 *
 * @param blockBytes the size of each read and write
 * @param poll the interval at which a node reads its slot
 * @param lossTimeout the time without a successful read after which a node considers the disk lost
 * @param nodes the nodes in slot order
 */
public record DiskHeader(
    int version,
    int blockBytes,
    String cluster,
    Duration poll,
    Duration lossTimeout,
    List<NodeName> nodes,
    Instant created) {
  static final int VERSION = 1;

  public DiskHeader {
    nodes = List.copyOf(nodes);
  }
}

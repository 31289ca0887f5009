package ha.simulation.world;

import ha.fencing.disk.BlockFile;
import ha.fencing.disk.FenceDisk;
import ha.model.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The blocks and the faults of the disk or NAS on which the product keeps its {@link FenceDisk}.
 */
public final class SharedDisk {
  /** A node that has not read its slot for this long treats the disk as lost. */
  public static final Duration LOSS_TIMEOUT = Duration.ofSeconds(5);

  final BlockFile blocks = new MemoryBlocks();
  private final Set<Machine> cut = new HashSet<>();
  private WriteFault writeFault = WriteFault.NONE;

  /** The faults of a NAS that still answers reads. */
  public enum WriteFault {
    NONE,
    /** A write fails immediately. */
    FULL,
    /** The same, and the file cannot be opened for writing. */
    READ_ONLY,
    /** A write arrives, but the soft mount reports an error after some seconds. */
    TIMES_OUT,
    /** A write succeeds, but only after every timeout of the product. */
    STALLS
  }

  SharedDisk(List<NodeName> nodes) {
    try {
      FenceDisk.create(blocks, "simulated", nodes, LOSS_TIMEOUT, World.EPOCH);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Cuts or restores a machine's path to the disk. */
  public void cut(Machine machine, boolean isCut) {
    if (isCut) {
      cut.add(machine);
    } else {
      cut.remove(machine);
    }
  }

  public void setWriteFault(WriteFault fault) {
    writeFault = fault;
  }

  /** Ends all faults. */
  public void heal() {
    cut.clear();
    writeFault = WriteFault.NONE;
  }

  boolean isReachable(Machine machine) {
    return !cut.contains(machine);
  }

  WriteFault writeFault() {
    return writeFault;
  }

  private static final class MemoryBlocks implements BlockFile {
    private final Map<Integer, Object> records = new HashMap<>();

    @Override
    public <T> Optional<T> read(int index, Class<T> type) {
      return Optional.ofNullable(records.get(index)).map(type::cast);
    }

    @Override
    public void write(int index, Object value) {
      records.put(index, value);
    }

    @Override
    public boolean isReplaced() {
      return false;
    }

    @Override
    public void close() {}
  }
}

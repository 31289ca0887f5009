package ha.simulation.drbd;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data and the metadata on a backing disk. A detached disk keeps both unchanged. */
final class ModelDisk {
  /** The numbers of the writes that have reached this disk. */
  final BitSet writes = new BitSet();

  /** Earlier generations, the newest first. */
  List<Long> history = List.of(0L, 0L);

  long current;
  long bitmap;
  ModelDiskState state = ModelDiskState.CONSISTENT;
  boolean primary;
  boolean connected;
  boolean peerOutdated;
  boolean crashedPrimary;
  boolean broken;

  ModelDisk(long generation) {
    current = generation;
  }

  void replaceBitmap(long generation) {
    if (bitmap != 0) {
      history = List.of(bitmap, history.getFirst());
    }
    bitmap = generation;
  }

  boolean descendsFrom(ModelDisk other) {
    return bitmap == other.current || history.contains(other.current);
  }

  /** The output of {@code drbdadm get-gi}. */
  String generations() {
    return "%016X:%016X:%016X:%016X:"
            .formatted(current | (primary ? 1 : 0), bitmap, history.getFirst(), history.getLast())
        + Stream.of(
                state != ModelDiskState.INCONSISTENT,
                state == ModelDiskState.CONSISTENT,
                primary,
                connected,
                false,
                peerOutdated,
                crashedPrimary)
            .map(flag -> flag ? "1" : "0")
            .collect(Collectors.joining(":", "", "\n"));
  }
}

package ha.simulation.commands;

import ha.storage.host.DiskFile;
import ha.storage.simulated.SimulatedHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The numbers that a guest has written to a few places on a disk. */
record DiskStamps(List<Long> numbers) {
  static final int DISK_BYTES = 4 << 20;
  private static final List<Integer> PLACES = List.of(0, 1_100_000, DISK_BYTES - Long.BYTES);
  static final DiskStamps BLANK = new DiskStamps(Collections.nCopies(PLACES.size(), 0L));

  static DiskStamps of(byte[] image) {
    return new DiskStamps(PLACES.stream().map(ByteBuffer.wrap(image)::getLong).toList());
  }

  static DiskStamps read(SimulatedHost host, String device) throws IOException {
    List<Long> numbers = new ArrayList<>();
    try (DiskFile disk = host.open(device, false)) {
      for (int place : PLACES) {
        ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
        disk.read(number, place);
        numbers.add(number.getLong(0));
      }
    }
    return new DiskStamps(numbers);
  }

  static void write(SimulatedHost host, String device, long stamp) throws IOException {
    try (DiskFile disk = host.open(device, true)) {
      disk.write(ByteBuffer.allocate(Long.BYTES).putLong(0, stamp), position(stamp));
    }
  }

  static long position(long stamp) {
    return PLACES.get(place(stamp));
  }

  /** The content after {@link #write}. */
  DiskStamps with(long stamp) {
    List<Long> next = new ArrayList<>(numbers);
    next.set(place(stamp), stamp);
    return new DiskStamps(next);
  }

  byte[] image() {
    ByteBuffer image = ByteBuffer.allocate(DISK_BYTES);
    for (int i = 0; i < PLACES.size(); i++) {
      image.putLong(PLACES.get(i), numbers.get(i));
    }
    return image.array();
  }

  private static int place(long stamp) {
    return Math.floorMod(stamp, PLACES.size());
  }

  @Override
  public String toString() {
    return numbers.toString();
  }
}

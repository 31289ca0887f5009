package ha.demo.servers;

import ha.storage.host.DiskFile;
import ha.vm.simulated.SimulatedDomain;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The workload of one VM: numbered records on its first disk. The numbers continue across reboots,
 * as if a client sent them. A guest that boots from a stale replica therefore leaves a gap.
 */
final class DemoGuest {
  /** The position of the first record. */
  static final long START = 1 << 20;

  private static final int CPU_PERCENT = 20;

  private String name = "";
  private String device = "";
  private long acknowledged;
  private boolean ranTwice;

  /** Runs the unpaused copies of this guest for a while. Each one tries to write a record. */
  void run(Map<DemoServer, SimulatedDomain> copies, Duration time) {
    ranTwice |= copies.size() > 1;
    copies.forEach((server, domain) -> {
      name = domain.name;
      device = domain.disks.values().stream().findFirst().orElse(device);
      Duration busy = time.multipliedBy(CPU_PERCENT).dividedBy(100);
      domain.cpuTime = domain.cpuTime.plus(busy);
      server.cpuTime = server.cpuTime.plus(busy);
      domain.counters.put("balloon.rss", domain.memoryMib << 10);
      if (!domain.frozen && server.drbd.acceptsWrites(device) && write(server)) {
        acknowledged++;
        domain.counters.merge("block.0.wr.bytes", (long) Long.BYTES, Long::sum);
      }
    });
  }

  private boolean write(DemoServer server) {
    try (DiskFile disk = server.host.open(device, true)) {
      disk.write(
          ByteBuffer.allocate(Long.BYTES).putLong(0, acknowledged + 1),
          START + acknowledged * Long.BYTES);
      return true;
    } catch (IOException e) {
      return false; // The disk is full.
    }
  }

  String name() {
    return name;
  }

  long acknowledged() {
    return acknowledged;
  }

  RecordAuditResult audit(List<DemoServer> servers) {
    List<String> problems = new ArrayList<>();
    if (ranTwice) {
      problems.add(name + " ran on both servers at the same time");
    }
    for (DemoServer server : servers) {
      try {
        List<Long> lost = missingOn(server);
        if (!lost.isEmpty()) {
          problems.add(
              "the disk of %s on %s lacks %d of %d records, first record %d"
                  .formatted(name, server.name, lost.size(), acknowledged, lost.getFirst()));
        }
      } catch (IOException e) {
        problems.add(
            "cannot read the disk of %s on %s: %s".formatted(name, server.name, e.getMessage()));
      }
    }
    return new RecordAuditResult(name, acknowledged, problems);
  }

  /** Reads the logical volume below DRBD, so that each replica is checked separately. */
  private List<Long> missingOn(DemoServer server) throws IOException {
    String volume =
        server
            .drbd
            .backingDevice(device)
            .orElseThrow(() -> new IOException("its replica is not running"));
    ByteBuffer records = ByteBuffer.allocate(Math.toIntExact(acknowledged * Long.BYTES));
    try (DiskFile disk = server.host.open(volume, false)) {
      disk.read(records, START);
    }
    LongBuffer numbers = records.flip().asLongBuffer();
    return LongStream.rangeClosed(1, acknowledged)
        .filter(number -> numbers.get((int) number - 1) != number)
        .boxed()
        .toList();
  }
}

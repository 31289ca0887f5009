package ha.checks.fuzz;

import ha.membership.ledger.CorruptLedgerException;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.MemoryDisk;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The files of the replicated log. The tag selects the file that the input replaces, and whether
 * the input is the whole file or the content of a frame with a valid checksum.
 */
final class LogTarget implements FuzzTarget {
  private static final NodeName ALICE = new NodeName("alice");
  private static final int FRAME_HEADER = 12;

  static final List<LedgerEntry> ENTRIES =
      List.of(
          new LedgerEntry.FenceOrdered(
              Instant.EPOCH, ALICE, new Incarnation(7), "it is \"lost\"\n"),
          new LedgerEntry.Noted(
              Instant.EPOCH, "note", Optional.of(new ResourceId("web")), Optional.empty()),
          new LedgerEntry.FormatRaised(Instant.EPOCH, 4));

  private final HiddenMethod frame =
      HiddenMethod.of("ha.membership.ledger.LedgerFrame", "of", byte[].class);
  private final MemoryDisk original = new MemoryDisk();
  private final List<String> names;

  LogTarget() throws IOException, ReflectiveOperationException {
    List<LogEntry> entries = new ArrayList<>();
    ENTRIES.forEach(entry -> entries.add(new LogEntry(entries.size() + 1, new Term(1), entry)));
    try (LedgerStore store = LedgerStore.open(original, Instant.EPOCH)) {
      store.perform(new DiskWrite.Append(entries, 1));
    }
    names = original.list().stream().sorted().toList();
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      byte[] file = original.read(names.get(i));
      seeds.add(Tagged.of(2 * i, file));
      seeds.add(Tagged.of(2 * i + 1, Arrays.copyOfRange(file, FRAME_HEADER, file.length)));
    }
    return seeds;
  }

  @Override
  public boolean accepts(byte[] input) throws Exception {
    MemoryDisk disk = new MemoryDisk();
    for (String name : names) {
      disk.write(name, original.read(name));
    }
    int tag = Tagged.tag(input, 2 * names.size());
    byte[] body = Tagged.body(input);
    disk.write(names.get(tag / 2), tag % 2 == 0 ? body : (byte[]) frame.call(body));
    try {
      LedgerStore.open(disk, Instant.EPOCH).close();
      return true;
    } catch (CorruptLedgerException e) {
      return false;
    }
  }
}

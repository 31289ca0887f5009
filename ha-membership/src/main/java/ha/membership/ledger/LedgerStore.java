package ha.membership.ledger;

import ha.model.Incarnation;
import ha.model.json.Json;
import ha.model.ledger.EntryLimits;
import ha.model.ledger.Position;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores a node's replicated log on disk. Not thread-safe. A write is durable when {@link #perform}
 * returns, and may be retried if it throws.
 *
 * <p>The files are {@code meta}, {@code snapshot-N} and {@code log-N}, where N is the generation.
 * The log is a sequence of batches. Each batch replaces earlier entries from its first index
 * onward. A new generation is written next to the old one, and becomes current when its log file is
 * renamed into place.
 */
public final class LedgerStore implements AutoCloseable {
  private static final String META = "meta";
  private static final String SNAPSHOT = "snapshot-";
  private static final String LOG = "log-";
  private static final String TEMPORARY = ".new";

  private final Disk disk;
  private final List<String> notes = new ArrayList<>();
  private PersistentState stored = PersistentState.fresh(Incarnation.UNKNOWN);
  private long generation;
  private long logLength;
  private boolean tailSuspect;

  /** The JSON content of one log write. */
  record Batch(List<LogEntry> entries, long commit) {
    Batch {
      entries = List.copyOf(entries);
    }
  }

  private LedgerStore(Disk disk) throws IOException {
    this.disk = disk;
    load();
  }

  /**
   * Loads the state, recovers from any crash, and durably stores a new incarnation number.
   *
   * @param wall its epoch milliseconds are the minimum incarnation number, so that a node that lost
   *     its disk does not reuse a number
   * @throws CorruptLedgerException if the files are damaged
   */
  public static LedgerStore open(Disk disk, Instant wall) throws IOException {
    LedgerStore store = new LedgerStore(disk);
    long drawn = Math.max(store.stored.meta().incarnation().number() + 1, wall.toEpochMilli());
    store.saveMeta(store.stored.meta().withIncarnation(new Incarnation(drawn)));
    return store;
  }

  /** Reads a state directory without modifying it. */
  public static PersistentState inspect(Path directory) throws IOException {
    MemoryDisk copy = new MemoryDisk();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        copy.write(file.getFileName().toString(), Files.readAllBytes(file));
      }
    }
    return new LedgerStore(copy).stored;
  }

  /** The state as of opening or the last snapshot write, with the current metadata. */
  public PersistentState durable() {
    return stored;
  }

  public Incarnation incarnation() {
    return stored.meta().incarnation();
  }

  /** Log messages about crash recovery and failed cleanup. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Carries out one write; durable when it returns. */
  public void perform(DiskWrite write) throws IOException {
    switch (write) {
      case DiskWrite.SaveMeta save -> saveMeta(save.meta());
      case DiskWrite.Append append -> append(new Batch(append.entries(), append.commit()));
      case DiskWrite.Install install ->
          begin(install.snapshot(), List.of(), install.snapshot().position().index());
      case DiskWrite.Compact compact -> compact(compact.snapshot());
    }
  }

  private void load() throws IOException {
    List<String> names = disk.list();
    for (String name : names) {
      if (name.endsWith(TEMPORARY)) {
        disk.delete(name);
        notes.add("Removed " + name + ", which was only partly written because of a crash.");
      }
    }
    List<Long> generations =
        names.stream().flatMap(name -> generation(LOG, name).stream()).sorted().toList();
    boolean hasMeta = names.contains(META);
    if (generations.isEmpty()) {
      if (hasMeta) {
        throw new CorruptLedgerException(META, "exists, but there is no " + LOG + " file");
      }
      begin(LedgerSnapshot.EMPTY, List.of(), 0);
      return;
    }
    generation = generations.getLast();
    readGeneration();
    if (hasMeta) {
      Meta meta = single(META, Meta.class);
      stored = new PersistentState(meta, stored.snapshot(), stored.entries(), stored.commit());
    } else if (!stored.entries().isEmpty() || generation > 1) {
      throw new CorruptLedgerException(META, "is missing, but the log has entries");
    }
    for (String name : names) {
      if (isOld(name)) {
        disk.delete(name);
      }
    }
  }

  private boolean isOld(String name) {
    return generation(LOG, name)
        .or(() -> generation(SNAPSHOT, name))
        .filter(other -> other != generation)
        .isPresent();
  }

  /** Parses the generation from a file name; empty for other names, such as backup copies. */
  private static Optional<Long> generation(String kind, String name) {
    return Optional.of(name)
        .filter(n -> n.matches(kind + "[0-9]{1,18}"))
        .map(n -> Long.valueOf(n.substring(kind.length())));
  }

  private void readGeneration() throws IOException {
    LedgerSnapshot snapshot = single(SNAPSHOT + generation, LedgerSnapshot.class);
    String name = LOG + generation;
    long first = snapshot.position().index() + 1;
    List<LogEntry> entries = new ArrayList<>();
    long commit = snapshot.position().index();
    long validLength = 0;
    // Stream the frames and limit entry sizes: older versions wrote logs larger than the heap.
    try (InputStream in = disk.stream(name)) {
      for (var frame = LedgerFrame.next(in); frame.isPresent(); frame = LedgerFrame.next(in)) {
        validLength += LedgerFrame.HEAD + frame.get().length;
        Batch batch = parse(name, frame.get(), Batch.class);
        commit = Math.max(commit, batch.commit());
        for (LogEntry entry : batch.entries()) {
          place(name, entries, clamped(entry), first);
        }
      }
    }
    cutTornWrite(name, validLength);
    logLength = validLength;
    commit = Math.min(commit, first - 1 + entries.size());
    stored = new PersistentState(stored.meta(), snapshot, entries, commit);
  }

  private static LogEntry clamped(LogEntry read) {
    return new LogEntry(
        read.index(), read.term(), EntryLimits.FIELDS.clamp(read.entry()), read.voucher());
  }

  private void cutTornWrite(String name, long validLength) throws IOException {
    byte[] tail;
    try (InputStream in = disk.stream(name)) {
      in.skipNBytes(validLength);
      tail = in.readAllBytes();
    }
    if (tail.length == 0) {
      return;
    }
    if (LedgerFrame.anyAfterDamage(tail)) {
      throw new CorruptLedgerException(
          name, "bytes from " + validLength + " onward are damaged, although later data is intact");
    }
    notes.add(
        "Discarded the last "
            + tail.length
            + " bytes of "
            + name
            + ", because a crash interrupted the write.");
    disk.truncate(name, validLength);
    disk.sync(name);
  }

  private static void place(String name, List<LogEntry> entries, LogEntry entry, long first)
      throws CorruptLedgerException {
    long offset = entry.index() - first;
    if (offset < 0 || offset > entries.size()) {
      throw new CorruptLedgerException(
          name, "entry " + entry.index() + " where " + (first + entries.size()) + " was expected");
    }
    entries.subList((int) offset, entries.size()).clear();
    entries.add(entry);
  }

  private <T> T single(String name, Class<T> type) throws IOException {
    if (!disk.list().contains(name)) {
      throw new CorruptLedgerException(name, "is missing");
    }
    try (InputStream in = disk.stream(name)) {
      Optional<byte[]> content = LedgerFrame.next(in);
      if (content.isEmpty() || in.read() >= 0) {
        throw new CorruptLedgerException(name, "its checksum is wrong");
      }
      return parse(name, content.get(), type);
    }
  }

  private static <T> T parse(String name, byte[] content, Class<T> type)
      throws CorruptLedgerException {
    try {
      return Optional.ofNullable(Json.read(content, type))
          .orElseThrow(() -> new IllegalArgumentException("its content is null"));
    } catch (IllegalArgumentException e) {
      throw CorruptLedgerException.unknownForm(name, String.valueOf(e.getMessage()));
    }
  }

  private void saveMeta(Meta meta) throws IOException {
    replace(META, LedgerFrame.of(Json.bytes(meta)));
    stored = new PersistentState(meta, stored.snapshot(), stored.entries(), stored.commit());
  }

  private void replace(String name, byte[] content) throws IOException {
    String temporary = name + TEMPORARY;
    disk.write(temporary, content);
    disk.sync(temporary);
    disk.rename(temporary, name);
    disk.syncDirectory();
  }

  private void append(Batch batch) throws IOException {
    String name = LOG + generation;
    truncateTail();
    byte[] frame = LedgerFrame.of(Json.bytes(batch));
    tailSuspect = true;
    disk.append(name, frame);
    disk.sync(name);
    tailSuspect = false;
    logLength += frame.length;
  }

  /** Truncates any partial data that a failed write left at the end of the log. */
  private void truncateTail() throws IOException {
    if (tailSuspect) {
      disk.truncate(LOG + generation, logLength);
      disk.sync(LOG + generation);
      tailSuspect = false;
    }
  }

  private void compact(LedgerSnapshot snapshot) throws IOException {
    long index = snapshot.position().index();
    truncateTail();
    readGeneration();
    Position held = stored.snapshot().position();
    if (index <= held.index()) {
      return;
    }
    List<LogEntry> rest = stored.entries().stream().filter(entry -> entry.index() > index).toList();
    begin(snapshot, rest, Math.max(index, stored.commit()));
  }

  /** Writes a new generation and switches to it. */
  private void begin(LedgerSnapshot snapshot, List<LogEntry> entries, long commit)
      throws IOException {
    long next = generation + 1;
    replace(SNAPSHOT + next, LedgerFrame.of(Json.bytes(snapshot)));
    byte[] log =
        entries.isEmpty() ? new byte[0] : LedgerFrame.of(Json.bytes(new Batch(entries, commit)));
    replace(LOG + next, log);
    long old = generation;
    generation = next;
    logLength = log.length;
    tailSuspect = false;
    stored = new PersistentState(stored.meta(), snapshot, entries, commit);
    if (old > 0) {
      remove(LOG + old).or(() -> remove(SNAPSHOT + old)).ifPresent(notes::add);
    }
  }

  /** Deletes an old file. A failure is harmless, because the next startup deletes it. */
  private Optional<String> remove(String name) {
    try {
      disk.delete(name);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("Could not remove " + name + ": " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    disk.close();
  }
}

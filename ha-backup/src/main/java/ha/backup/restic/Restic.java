package ha.backup.restic;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.agents.command.Command;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.agents.command.PipedProgram;
import ha.agents.filesystem.NfsMount;
import ha.backup.restic.ResticException.ResticFailure;
import ha.backup.restic.ResticProcess.OutputParser;
import ha.model.MonoTime;
import ha.model.NfsShare;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.StoredBackup;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * One restic repository. Errors of the repository are {@link ResticException}s. An operation that
 * needs a lock waits while another process, such as a prune, has a conflicting one. Each timeout is
 * a time without progress, because the work grows with the repository.
 */
public final class Restic implements BackupRepository {
  /** Longer than the 15 minutes for which version 0.18 retries a request. */
  public static final Duration STALL_TIMEOUT = Duration.ofMinutes(20);

  /** Longer than the 30 minutes after which restic regards the lock of a lost node as stale. */
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(35);

  private static final Duration LOCK_RETRY = Duration.ofSeconds(10);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RELISTING_DELAY = Duration.ofSeconds(1);
  private static final int MAX_LISTINGS = 10;
  private static final int MAX_IDS_PER_CALL = 1000;
  private static final Path ROOT = Path.of("/");
  private static final Predicate<String> HARMLESS =
      Pattern.compile("^\\s*$|^subprocess ssh: |returned error, retrying|successful after")
          .asPredicate();
  private static final Predicate<String> DELETED_SNAPSHOT =
      Pattern.compile("<snapshot/.*(?:no such file or directory|does not exist)").asPredicate();

  @FunctionalInterface
  private interface ResticCall<T> {
    T run() throws IOException, InterruptedException;
  }

  @FunctionalInterface
  private interface ResticReader<T> {
    T read(ResticProcess process) throws IOException, InterruptedException;
  }

  private record ResticSummary(
      @JsonProperty("snapshot_id") String snapshot,
      @JsonProperty("total_bytes_processed") long bytes,
      @JsonProperty("data_added") long added) {}

  private record ResticConfig(String id) {}

  private final Commands commands;
  private final ResticCommands lines;

  public Restic(Commands commands, ResticCommands lines) {
    this.commands = commands;
    this.lines = lines;
  }

  public RepositoryAddress address() {
    return lines.address();
  }

  /** The command line for an operation that this class lacks, such as {@code mount}. */
  public Command command(String... arguments) throws IOException, InterruptedException {
    return mounted().command(List.of(arguments), ROOT);
  }

  /** Creates the repository. restic refuses to overwrite an existing one. */
  public void init(Duration timeout) throws IOException, InterruptedException {
    var _ = run(timeout, ROOT, List.of("init"));
  }

  /** Creates the repository, a directory, so that it splits files as {@code source} does. */
  public void initLike(Restic source) throws IOException, InterruptedException {
    var _ = runFrom(source, List.of("init", "--copy-chunker-params"));
  }

  /**
   * Copies snapshots into this repository, a directory. It needs no write access to {@code source}.
   * restic skips an unknown ID and exits with 0, so the caller must check the result.
   */
  public void copy(Restic source, List<String> ids) throws IOException, InterruptedException {
    for (List<String> batch : batches(ids, "--no-lock", "copy", "--quiet")) {
      var _ = withLock(() -> runFrom(source, batch));
    }
  }

  private String runFrom(Restic source, List<String> arguments)
      throws IOException, InterruptedException {
    // restic's errors do not always show which of the two has failed.
    RepositoryAddress either = new RepositoryAddress(source.address() + " or " + address());
    try (ResticProcess process =
        new ResticProcess(
            either, commands.open(source.mounted().into(lines, arguments)), _ -> {})) {
      return finish(process, STALL_TIMEOUT);
    }
  }

  /** The kernel limits the length of a command line. */
  private static List<List<String>> batches(List<String> ids, String... command) {
    return ids.stream()
        .gather(Gatherers.windowFixed(MAX_IDS_PER_CALL))
        .map(batch -> Stream.concat(Stream.of(command), batch.stream()).toList())
        .toList();
  }

  /** Checks the password without writing, and returns the repository's unique ID. */
  public String id(Duration timeout) throws IOException, InterruptedException {
    return json(run(timeout, ROOT, List.of("--no-lock", "cat", "config")), ResticConfig.class).id();
  }

  /** Checks that a backup could start now. */
  @Override
  public void awaitWritable(Duration timeout) throws IOException, InterruptedException {
    var _ = withLock(() -> run(timeout, ROOT, List.of("cat", "config")));
  }

  @Override
  public void checkStructure() throws IOException, InterruptedException {
    new RepositoryCheck(this).checkStructure();
  }

  @Override
  public void readPart(int part, int parts, Optional<Long> bytesPerSecond)
      throws IOException, InterruptedException {
    new RepositoryCheck(this).readPart(part, parts, bytesPerSecond);
  }

  /** Needs no write access and no lock. */
  @Override
  public RepositoryContents contents(Duration timeout) throws IOException, InterruptedException {
    return read(
        ResticCommands.LIST_SNAPSHOTS,
        _ -> {},
        process -> {
          List<ResticSnapshot> snapshots = finish(process, timeout, ResticSnapshot::readAll);
          // restic skips an unreadable snapshot and exits with 0. Its warning differs between
          // versions.
          return new RepositoryContents(snapshots, process.errors().lines().allMatch(HARMLESS));
        });
  }

  /**
   * Reads the manifest of one of the {@link RepositoryContents#backups}. restic first loads its
   * whole index, which takes minutes for a large or distant repository.
   */
  @Override
  public BackupManifest manifest(RepositoryContents contents, String id)
      throws IOException, InterruptedException {
    String text =
        run(STALL_TIMEOUT, ROOT, List.of("--no-lock", "dump", id, "/" + BackupManifest.FILE));
    // The other fields of a newer manifest may have other types.
    record ManifestFormat(int format) {}
    if (json(text, ManifestFormat.class).format() > BackupManifest.DIFFERENTIAL_FORMAT) {
      throw new IOException(
          "the backup " + StoredBackup.shorten(id) + " needs a newer version of this software");
    }
    BackupManifest manifest = json(text, BackupManifest.class);
    return manifest.withFiles(
        manifest.files().stream().map(file -> file.inSnapshots(contents::currentId)).toList());
  }

  /**
   * Streams a device or file into a new snapshot. restic stores no data if it is given the path of
   * a device, and reports success if its input ends early. So the bytes are counted here.
   *
   * @param bytesPerSecond the maximum read rate
   * @param progress gets the number of bytes read so far
   */
  @Override
  public BackupFile store(
      BackupSubject subject,
      BackupSource source,
      Optional<Long> bytesPerSecond,
      LongConsumer progress)
      throws IOException, InterruptedException {
    return store(RepositoryContents.dataTags(subject), source, bytesPerSecond, progress);
  }

  /** The mark is a snapshot of its own, because new tags would change the backups' IDs. */
  @Override
  public void markSuspect(BackupSubject subject, List<String> images)
      throws IOException, InterruptedException {
    byte[] note =
        "The differential backups of the snapshots %s may lack changes.\n"
            .formatted(images)
            .getBytes(StandardCharsets.UTF_8);
    BackupSource source =
        new BackupSource(
            "suspect.txt",
            Optional.empty(),
            note.length,
            () -> Channels.newChannel(new ByteArrayInputStream(note)));
    var _ =
        store(RepositoryContents.suspectTags(subject, images), source, Optional.empty(), _ -> {});
  }

  private BackupFile store(
      List<String> tags, BackupSource source, Optional<Long> bytesPerSecond, LongConsumer progress)
      throws IOException, InterruptedException {
    String tag = RepositoryContents.UNIQUE + "=" + UUID.randomUUID();
    List<String> arguments = backupArguments(Stream.concat(tags.stream(), Stream.of(tag)).toList());
    arguments.addAll(List.of("--stdin", "--stdin-filename=" + source.name()));
    return withLock(() -> {
      try (ReadableByteChannel channel = source.content().open();
          HashedStream data = new HashedStream(channel, source.bytes(), STALL_TIMEOUT);
          ResticProcess process = start(ROOT, arguments)) {
        Future<String> output = process.output();
        Future<Boolean> sent =
            ResticProcess.inBackground(
                () -> send(source, data, process.program().input(), bytesPerSecond, progress));
        if (!process.await(sent, STALL_TIMEOUT, () -> data.position() + process.progress())) {
          process.requireSuccess(EXIT_TIMEOUT);
          throw new IOException("restic stopped reading " + source.name());
        }
        process.requireSuccess(STALL_TIMEOUT);
        ResticSummary summary =
            summary(process.await(output, EXIT_TIMEOUT, () -> 0), source.name(), source.bytes());
        return new BackupFile(
            source.name(),
            source.disk(),
            summary.snapshot(),
            source.bytes(),
            data.sha256(),
            summary.added(),
            Optional.of(tag),
            Optional.empty());
      }
    });
  }

  /** False if restic has closed its input. The pipe stays open after a read error. */
  private static boolean send(
      BackupSource source,
      HashedStream data,
      OutputStream input,
      Optional<Long> bytesPerSecond,
      LongConsumer progress)
      throws IOException, InterruptedException {
    // Channels.newChannel would make one system call for every 8 KiB.
    byte[] buffer = new byte[HashedStream.CHUNK_BYTES];
    ReadRateLimit limit = new ReadRateLimit(bytesPerSecond, MonoClock.SYSTEM.now());
    for (ByteBuffer chunk = data.next(); chunk.hasRemaining(); chunk = data.next()) {
      limit.await(chunk.remaining());
      int length = chunk.remaining();
      chunk.get(buffer, 0, length);
      try {
        input.write(buffer, 0, length);
        input.flush();
      } catch (IOException e) {
        return false;
      }
      progress.accept(data.position());
    }
    if (data.position() != source.bytes()) {
      throw new IOException(
          "%s ended after %d of %d bytes"
              .formatted(source.name(), data.position(), source.bytes()));
    }
    input.close();
    return true;
  }

  /**
   * Stores the manifest, which makes the backup count. It is passed as a file, because a crash
   * would truncate a pipe without an error.
   */
  @Override
  public StoredBackup commit(BackupManifest draft) throws IOException, InterruptedException {
    RepositoryContents before = contents(STALL_TIMEOUT);
    Map<String, String> ids = new HashMap<>();
    for (BackupFile file : draft.parts()) {
      ids.put(file.snapshot(), fullId(before, file.snapshot()));
    }
    BackupManifest manifest =
        draft.withFiles(
            draft.files().stream()
                .map(file -> file.inSnapshots(id -> ids.getOrDefault(id, id)))
                .toList());
    List<String> snapshots = StoredBackup.of("", manifest).snapshots();
    for (StoredBackup earlier : before.backups()) {
      if (earlier.snapshots().equals(snapshots)) {
        return earlier; // The step is repeated after a crash.
      }
    }
    PrivateFiles.makeDirectory(lines.work());
    Path directory = Files.createTempDirectory(lines.work(), "manifest");
    Path file = directory.resolve(BackupManifest.FILE);
    try {
      PrivateFiles.replace(file, Json.pretty(manifest) + "\n");
      List<String> arguments = backupArguments(RepositoryContents.manifestTags(manifest));
      arguments.add(BackupManifest.FILE);
      String output = withLock(() -> run(STALL_TIMEOUT, directory, arguments));
      String id = summary(output, BackupManifest.FILE, Files.size(file)).snapshot();
      return StoredBackup.of(
          id.length() == 64 ? id : fullId(contents(STALL_TIMEOUT), id), manifest);
    } finally {
      Files.deleteIfExists(file);
      Files.deleteIfExists(directory);
    }
  }

  private static String fullId(RepositoryContents contents, String id) throws ResticException {
    return contents
        .fullId(id)
        .orElseThrow(() ->
            new ResticException(
                ResticFailure.DAMAGED, "the repository no longer has the new snapshot " + id));
  }

  private static List<String> backupArguments(List<String> tags) {
    List<String> arguments = new ArrayList<>(List.of("backup", "--json", "--quiet", "--force"));
    tags.forEach(tag -> arguments.add("--tag=" + tag));
    return arguments;
  }

  private static ResticSummary summary(String output, String name, long bytes) throws IOException {
    ResticSummary summary =
        json(
            output.lines().filter(line -> line.contains("\"snapshot_id\"")).findFirst().orElse(""),
            ResticSummary.class);
    if (summary.bytes() != bytes) {
      throw new ResticException(
          ResticFailure.DAMAGED,
          "restic stored %d instead of %d bytes of %s".formatted(summary.bytes(), bytes, name));
    }
    return summary;
  }

  /**
   * Streams a file to {@code reader}, and then verifies its size and SHA-256. The data is valid
   * only if this method returns normally. The reader may get a truncated stream, and need not read
   * all of it. This also works if the repository is full or read-only.
   */
  @Override
  public void read(BackupFile file, ContentReader reader) throws IOException, InterruptedException {
    List<String> dump = List.of("dump", file.snapshot(), "/" + file.name());
    try {
      var _ = withLock(() -> read(file, dump, reader));
    } catch (ResticException e) {
      if (!e.whileLocking() || e.failure() == ResticFailure.LOCKED) {
        throw e;
      }
      var _ = read(file, Stream.concat(Stream.of("--no-lock"), dump.stream()).toList(), reader);
    }
  }

  private BackupFile read(BackupFile file, List<String> arguments, ContentReader reader)
      throws IOException, InterruptedException {
    try (ResticProcess process = start(ROOT, arguments);
        HashedStream data =
            new HashedStream(
                new PipeChannel(process.program().output()), file.bytes() + 1, STALL_TIMEOUT)) {
      try {
        // The reader is called only once, also if restic first fails to get its lock.
        if (data.next().hasRemaining()) {
          reader.read(new UnclosableStream(data));
        }
        while (data.next().hasRemaining()) {
          data.next().position(data.next().limit());
        }
      } catch (IOException e) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        // If restic has failed, its error is the cause of the reader's.
        var _ = process.hasSucceeded(data.hasEnded() ? EXIT_TIMEOUT : Duration.ZERO);
        throw e;
      }
      if (data.position() <= file.bytes()) {
        process.requireSuccess(STALL_TIMEOUT);
      }
      if (data.position() != file.bytes() || !data.sha256().equals(file.sha256())) {
        throw new ResticException(
            ResticFailure.DAMAGED,
            "%s in the snapshot %s does not have the size and checksum in its manifest; use another backup"
                .formatted(file.name(), StoredBackup.shorten(file.snapshot())));
      }
      return file;
    }
  }

  /** Deletes snapshots by their IDs. restic's own policies would count truncated snapshots. */
  @Override
  public void forget(List<String> ids) throws IOException, InterruptedException {
    for (List<String> arguments : batches(ids, "forget", "--quiet")) {
      var _ = withLock(() -> run(STALL_TIMEOUT, ROOT, arguments));
    }
  }

  /** Frees the space of deleted snapshots and interrupted backups. */
  @Override
  public void prune() throws IOException, InterruptedException {
    try {
      var _ = withLock(() -> run(STALL_TIMEOUT, ROOT, List.of("prune", "--quiet")));
    } catch (ResticException e) {
      if (e.failure() != ResticFailure.FULL || e.whileLocking()) {
        throw e;
      }
      // Deleting only the files that are completely unused needs almost no space.
      var _ = run(STALL_TIMEOUT, ROOT, List.of("prune", "--quiet", "--max-repack-size=0"));
    }
  }

  /** Runs a command that needs a lock. It may write a copy of a damaged file to its directory. */
  void change(List<String> arguments) throws IOException, InterruptedException {
    var _ = withLock(() -> run(STALL_TIMEOUT, lines.work(), arguments));
  }

  /** Returns the output. {@code errors} gets each line of the error output, on another thread. */
  String run(List<String> arguments, Consumer<String> errors)
      throws IOException, InterruptedException {
    return read(arguments, errors, process -> finish(process, STALL_TIMEOUT));
  }

  /**
   * Runs a command that takes no lock. It starts again if a snapshot that it has listed is deleted:
   * restic would retry each such file for a long time, and then report it as damaged.
   */
  private <T> T read(List<String> arguments, Consumer<String> errors, ResticReader<T> reader)
      throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      PipedProgram program = commands.open(mounted().command(arguments, ROOT));
      boolean mayRepeat = attempt < MAX_LISTINGS;
      AtomicBoolean outdated = new AtomicBoolean();
      Consumer<String> listener =
          line -> {
            errors.accept(line);
            if (mayRepeat && DELETED_SNAPSHOT.test(line) && !outdated.getAndSet(true)) {
              program.interrupt();
            }
          };
      try (ResticProcess process = new ResticProcess(address(), program, listener)) {
        T result = reader.read(process);
        if (!outdated.get()) {
          return result;
        }
      } catch (IOException e) {
        if (!outdated.get()) {
          throw e;
        }
      }
      // A prune deletes many snapshots in a row, which would use up the attempts.
      Thread.sleep(RELISTING_DELAY);
    }
  }

  private <T> T withLock(ResticCall<T> call) throws IOException, InterruptedException {
    MonoTime end = MonoClock.SYSTEM.now().plus(LOCK_TIMEOUT);
    for (Duration delay = Duration.ZERO; ; delay = LOCK_RETRY) {
      try {
        return call.run();
      } catch (ResticException e) {
        if (e.failure() != ResticFailure.LOCKED || end.before(MonoClock.SYSTEM.now())) {
          throw e;
        }
      }
      Thread.sleep(delay);
      var _ = new StaleLocks(this).remove();
    }
  }

  private String run(Duration timeout, Path directory, List<String> arguments)
      throws IOException, InterruptedException {
    try (ResticProcess process = start(directory, arguments)) {
      return finish(process, timeout);
    }
  }

  private String finish(ResticProcess process, Duration timeout)
      throws IOException, InterruptedException {
    return finish(process, timeout, ResticProcess::text);
  }

  private <T> T finish(ResticProcess process, Duration timeout, OutputParser<T> parser)
      throws IOException, InterruptedException {
    try {
      return process.finish(timeout, parser);
    } catch (ResticException e) {
      throw withSshError(e, process.errors());
    }
  }

  /** restic sometimes exits before it has passed on the whole error message of ssh. */
  private ResticException withSshError(ResticException failure, String errors)
      throws InterruptedException {
    Optional<Command> test = lines.sshTest();
    if (test.isEmpty() || !errors.contains("sftp session")) {
      return failure;
    }
    String ssh = commands.run(test.get(), MonoClock.SYSTEM.now().plus(EXIT_TIMEOUT)).output();
    return ResticException.of(address(), ssh + "\n" + errors, ResticFailure.UNREACHABLE, "ssh");
  }

  private ResticProcess start(Path directory, List<String> arguments)
      throws IOException, InterruptedException {
    return new ResticProcess(
        address(), commands.open(mounted().command(arguments, directory)), _ -> {});
  }

  /** Mounts the repository's share, if it has one. */
  private ResticCommands mounted() throws IOException, InterruptedException {
    Optional<NfsShare> share = address().share();
    try {
      if (share.isPresent()) {
        new NfsMount(ROOT, commands).ensureForBackups(share.get());
      }
    } catch (IOException e) {
      throw new ResticException(
          ResticFailure.UNREACHABLE,
          e.getMessage() + "; check the NAS, its export and the network");
    }
    return lines;
  }

  static <T> T json(String text, Class<T> type) throws IOException {
    try {
      return Json.read(text.substring(Math.max(0, text.indexOf('{'))), type);
    } catch (IllegalArgumentException e) {
      throw new IOException("restic printed unexpected output: " + e.getMessage(), e);
    }
  }

  /** A reader may close its stream before the rest has been hashed. */
  private static final class UnclosableStream extends FilterInputStream {
    UnclosableStream(InputStream in) {
      super(in);
    }

    @Override
    public void close() {}
  }

  /** Reads a whole pipe buffer per call, unlike {@code Channels.newChannel}. */
  private static final class PipeChannel implements ReadableByteChannel {
    private final InputStream in;
    private final byte[] buffer = new byte[65_536];

    PipeChannel(InputStream in) {
      this.in = in;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
      int count = in.read(buffer, 0, Math.min(buffer.length, target.remaining()));
      target.put(buffer, 0, Math.max(0, count));
      return count;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}

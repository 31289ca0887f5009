package ha.daemon.runtime.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ha.core.call.ApiCall;
import ha.daemon.http.Audit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Keeps the most recent log lines across restarts, because a report is usually needed after a
 * daemon has exited. Logging never waits for the disk. Thread-safe.
 */
public final class RecentLog extends AppenderBase<ILoggingEvent> {
  private static final int KEPT = 3000;
  private static final long LARGEST_FILE = 512 * 1024;
  private static final Duration FAREWELL = Duration.ofSeconds(1);
  private static final Pattern AUDIT_LINE = LogLayout.linesOf(Audit.LOGGER);

  private final Logger source;
  private final Path file;
  private final Path older;
  private final ArrayDeque<String> lines = new ArrayDeque<>();
  private final LogLayout layout = new LogLayout();

  /** The lines that are not on disk yet. An empty value stops the writer. */
  private final BlockingQueue<Optional<String>> unwritten = new LinkedBlockingQueue<>(KEPT);

  private final Thread writer = Thread.ofPlatform().daemon().name("log").unstarted(this::write);

  private RecentLog(LoggerContext context, Path directory, String logger) {
    source = context.getLogger(logger);
    file = directory.resolve("recent-log");
    older = directory.resolve("recent-log.1");
    setContext(context);
    setName("recent");
    layout.setContext(context);
    layout.start();
  }

  /** Starts capturing the whole log and storing it in {@code directory}. */
  public static RecentLog begin(Path directory) {
    return begin(directory, Logger.ROOT_LOGGER_NAME);
  }

  /** Starts capturing one logger and its descendants. */
  public static RecentLog begin(Path directory, String logger) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    RecentLog recent = new RecentLog(context, directory, logger);
    recent.read(recent.older);
    recent.read(recent.file);
    recent.writer.start();
    recent.start();
    recent.source.addAppender(recent);
    return recent;
  }

  /** Stops capturing. */
  public void end() {
    source.detachAppender(this);
    stop();
    try {
      if (unwritten.offer(Optional.empty())) {
        writer.join(FAREWELL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  protected void append(ILoggingEvent event) {
    String text = layout.doLayout(event).stripTrailing();
    text.lines().forEach(this::add);
    boolean kept = unwritten.offer(Optional.of(text));
    if (!kept) {
      add("(the disk is too slow: the line above is kept in memory only)");
    }
  }

  private void add(String line) {
    synchronized (lines) {
      lines.addLast(line);
      if (lines.size() > KEPT) {
        lines.removeFirst();
      }
    }
  }

  /** The oldest first. */
  List<String> lines() {
    synchronized (lines) {
      return List.copyOf(lines);
    }
  }

  /** The lines that this caller may read: only root gets the audit entries among them. */
  public List<String> linesFor(ApiCall call) {
    boolean root = call.groups().isEmpty();
    return lines().stream().filter(line -> root || !AUDIT_LINE.matcher(line).find()).toList();
  }

  // ---- on disk -------------------------------------------------------------------------------

  private void read(Path from) {
    try {
      if (Files.exists(from)) {
        new String(Files.readAllBytes(from), StandardCharsets.UTF_8).lines().forEach(this::add);
      }
    } catch (IOException e) {
      add("(" + from + " cannot be read: " + e.getMessage() + ")");
    }
  }

  private void write() {
    boolean over = false;
    while (!over) {
      List<Optional<String>> batch = new ArrayList<>();
      try {
        batch.add(unwritten.take());
      } catch (InterruptedException e) {
        return;
      }
      unwritten.drainTo(batch);
      over = batch.contains(Optional.<String>empty());
      keep(batch.stream().flatMap(Optional::stream).toList());
    }
  }

  /** If the disk is full, the lines remain available until this daemon exits. */
  private void keep(List<String> batch) {
    try {
      if (Files.exists(file) && Files.size(file) > LARGEST_FILE) {
        Files.move(file, older, StandardCopyOption.REPLACE_EXISTING);
      }
      if (!Files.exists(file)) {
        var ownerOnly = PosixFilePermissions.fromString("rw-------");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(ownerOnly));
      }
      Files.write(file, batch, StandardOpenOption.APPEND);
    } catch (IOException e) {
      add("(the log cannot be saved: " + e + ")");
    }
  }
}

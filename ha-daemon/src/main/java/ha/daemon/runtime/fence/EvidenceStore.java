package ha.daemon.runtime.fence;

import ha.core.identity.LevelEvidence;
import ha.core.identity.PowerLevel;
import ha.core.identity.SharedEvidence;
import ha.daemon.runtime.loop.WorkThread;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's evidence about fence devices, merged with the evidence in the cluster state. A file
 * keeps it across restarts, also while there is no leader. No caller waits for the disk.
 * Thread-safe.
 */
final class EvidenceStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EvidenceStore.class);
  private static final Duration LAST_WRITE = Duration.ofSeconds(2);

  private final SortedMap<String, LevelEvidence> levels = new TreeMap<>();
  private final WorkThread writer =
      new WorkThread(
          Thread.ofPlatform().daemon().name("fence-evidence").factory(),
          e -> LOG.error("Bug: the evidence about fence devices was not saved", e));
  private final Runnable changed;
  private volatile MemberRole cluster = MemberRole.UNKNOWN;
  private Optional<Path> file = Optional.empty();
  private boolean initialized;
  private boolean saving;

  /** The content of the file. */
  record Saved(SortedMap<String, LevelEvidence> levels) {}

  /**
   * @param changed called after each new observation; must not block
   */
  EvidenceStore(Runnable changed) {
    this.changed = changed;
  }

  /** Reads the file, and saves to it from now on. */
  synchronized void open(Path path) {
    file = Optional.of(path);
    try {
      levels.putAll(Json.read(Files.readAllBytes(path), Saved.class).levels());
      initialized = true;
    } catch (NoSuchFileException e) {
      LOG.debug("{} does not exist yet", path);
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("{} cannot be read, so the fence devices are checked again: {}", path, e.toString());
      initialized = true;
    }
  }

  /**
   * Trusts these levels if this node has no evidence yet. Otherwise a cluster could not fence right
   * after its first start, or after an upgrade while a node is down.
   */
  synchronized void initialize(List<PowerLevel> first) {
    if (!initialized) {
      initialized = true;
      first.forEach(level -> levels.put(level.key(), LevelEvidence.ASSUMED));
      saveSoon();
    }
  }

  MemberRole cluster() {
    return cluster;
  }

  void observe(MemberRole state) {
    cluster = state;
  }

  LevelEvidence get(PowerLevel level) {
    return update(level, UnaryOperator.identity());
  }

  /** Applies an observation and returns the result. */
  LevelEvidence update(PowerLevel level, UnaryOperator<LevelEvidence> observation) {
    Optional<LevelEvidence> shared = new SharedEvidence(cluster.record()).of(level);
    LevelEvidence before;
    LevelEvidence after;
    synchronized (this) {
      LevelEvidence own = levels.getOrDefault(level.key(), LevelEvidence.NEW);
      before = shared.map(own::merge).orElse(own);
      after = observation.apply(before);
      if (!after.equals(own)) {
        levels.put(level.key(), after);
        saveSoon();
      }
    }
    if (!after.equals(before)) {
      changed.run();
    }
    return after;
  }

  private void saveSoon() {
    if (!saving && file.isPresent()) {
      saving = true;
      Path path = file.get();
      writer.execute(() -> save(path));
    }
  }

  private void save(Path path) {
    Saved content;
    synchronized (this) {
      saving = false;
      content = new Saved(new TreeMap<>(levels));
    }
    try {
      PrivateFiles.replaceForGood(path, Json.bytes(content));
    } catch (IOException e) {
      LOG.warn("{} cannot be written: {}", path, e.toString());
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      file = Optional.empty();
    }
    writer.finish(LAST_WRITE);
  }
}

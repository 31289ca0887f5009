package ha.daemon.alert;

import ha.api.Mailboxes;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's mailboxes, kept over a restart. Thread-safe; nobody waits for the disk but to close.
 */
final class AlertStore {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  private final Path file;
  private Kept kept;
  private Kept saved;
  private Optional<Thread> saving = Optional.empty();
  private boolean complained;

  /**
   * @param shared what any node may send
   * @param own results of operations here, which only this node sends, as agents expect it
   */
  record Kept(Mailboxes shared, Mailboxes own) {}

  AlertStore(Path file) {
    this.file = file;
    this.kept = read(file);
    this.saved = kept;
  }

  private static Kept read(Path file) {
    try {
      if (Files.exists(file)) {
        Kept read = Json.read(Files.readAllBytes(file), Kept.class);
        return new Kept(Mailboxes.NONE.merged(read.shared()), Mailboxes.NONE.merged(read.own()));
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "cannot read {}; pending alerts that no other node has stored are lost: {}",
          file,
          e.toString());
    }
    return new Kept(Mailboxes.NONE, Mailboxes.NONE);
  }

  synchronized Mailboxes shared() {
    return kept.shared();
  }

  synchronized Mailboxes own() {
    return kept.own();
  }

  synchronized void changeShared(UnaryOperator<Mailboxes> change) {
    kept = new Kept(change.apply(kept.shared()), kept.own());
  }

  synchronized void changeOwn(UnaryOperator<Mailboxes> change) {
    kept = new Kept(kept.shared(), change.apply(kept.own()));
  }

  synchronized void change(UnaryOperator<Mailboxes> change) {
    kept = new Kept(change.apply(kept.shared()), change.apply(kept.own()));
  }

  /** Begins to write what has changed. A disk that hangs or is full must silence nobody. */
  synchronized Optional<Thread> save() {
    if (saving.filter(Thread::isAlive).isEmpty() && !kept.equals(saved)) {
      Kept now = kept;
      saving =
          Optional.of(Thread.ofPlatform().daemon().name("alerts-disk").start(() -> write(now)));
    }
    return saving;
  }

  private void write(Kept now) {
    try {
      PrivateFiles.replace(file, Json.bytes(now));
      synchronized (this) {
        saved = now;
        complained = false;
      }
    } catch (IOException e) {
      synchronized (this) {
        if (!complained) {
          LOG.warn(
              "cannot write {}; pending alerts are kept only in memory: {}", file, e.toString());
        }
        complained = true;
      }
    }
  }
}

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

/** This node's persistent mailboxes. Thread-safe. Callers wait for the disk only at shutdown. */
final class AlertStore {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  private final Path file;
  private StoredAlerts kept;
  private StoredAlerts saved;
  private Optional<Thread> saving = Optional.empty();
  private boolean complained;

  /**
   * @param shared the alerts that any node may send
   * @param own local operation results, which alert agents expect to receive on this node
   */
  record StoredAlerts(Mailboxes shared, Mailboxes own) {}

  AlertStore(Path file) {
    this.file = file;
    this.kept = read(file);
    this.saved = kept;
  }

  private static StoredAlerts read(Path file) {
    try {
      if (Files.exists(file)) {
        StoredAlerts read = Json.read(Files.readAllBytes(file), StoredAlerts.class);
        return new StoredAlerts(
            Mailboxes.NONE.merged(read.shared()), Mailboxes.NONE.merged(read.own()));
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "cannot read {}; pending alerts that no other node has stored are lost: {}",
          file,
          e.toString());
    }
    return new StoredAlerts(Mailboxes.NONE, Mailboxes.NONE);
  }

  synchronized Mailboxes shared() {
    return kept.shared();
  }

  synchronized Mailboxes own() {
    return kept.own();
  }

  synchronized void changeShared(UnaryOperator<Mailboxes> change) {
    kept = new StoredAlerts(change.apply(kept.shared()), kept.own());
  }

  synchronized void changeOwn(UnaryOperator<Mailboxes> change) {
    kept = new StoredAlerts(kept.shared(), change.apply(kept.own()));
  }

  synchronized void change(UnaryOperator<Mailboxes> change) {
    kept = new StoredAlerts(change.apply(kept.shared()), change.apply(kept.own()));
  }

  /** Writes changes asynchronously, so that a hung or full disk does not block alerts. */
  synchronized Optional<Thread> save() {
    if (saving.filter(Thread::isAlive).isEmpty() && !kept.equals(saved)) {
      StoredAlerts now = kept;
      saving =
          Optional.of(Thread.ofPlatform().daemon().name("alerts-disk").start(() -> write(now)));
    }
    return saving;
  }

  private void write(StoredAlerts now) {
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

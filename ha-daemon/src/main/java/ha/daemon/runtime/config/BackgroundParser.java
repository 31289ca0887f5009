package ha.daemon.runtime.config;

import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.NodeReport;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Parses configurations and large node reports before the core receives them, because that is slow.
 * Later messages from the same node wait, which preserves their order. Thread-safe.
 */
public final class BackgroundParser implements AutoCloseable {
  /** The report length, in characters, below which parsing is fast enough for the core. */
  private static final int LONG_REPORT = 1 << 16;

  private final Consumer<CoreEvent> loop;
  private final Map<NodeName, Deque<CoreEvent>> waiting = new HashMap<>();
  private final ExecutorService reader =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("read-definitions").factory());

  public BackgroundParser(Consumer<CoreEvent> loop) {
    this.loop = loop;
  }

  public void take(NodeName from, CoreEvent event) {
    if (event instanceof CoreEvent.CallForwarded || event instanceof CoreEvent.CallAnswered) {
      loop.accept(event); // A caller is waiting, and API calls need no ordering.
      return;
    }
    Optional<Runnable> reading = reading(event);
    synchronized (waiting) {
      Deque<CoreEvent> before = waiting.get(from);
      if (before == null && reading.isEmpty()) {
        loop.accept(event);
        return;
      }
      if (before != null) {
        // Drop messages that need parsing. They are resent until they are acknowledged.
        if (reading.isEmpty()) {
          before.add(event);
        }
        return;
      }
      waiting.put(from, new ArrayDeque<>(List.of(event)));
    }
    reader.execute(() -> {
      try {
        reading.get().run();
      } finally {
        release(from);
      }
    });
  }

  private void release(NodeName from) {
    synchronized (waiting) {
      Optional.ofNullable(waiting.remove(from)).ifPresent(all -> all.forEach(loop));
    }
  }

  /** The parsing that must happen before the core receives the event. */
  private static Optional<Runnable> reading(CoreEvent event) {
    PeerMessage message =
        event instanceof CoreEvent.ForAgreement(AgreementEvent.PeerMessageReceived said)
            ? said.message()
            : null;
    return switch (message) {
      case PeerMessage.Append m -> entries(m.entries());
      case PeerMessage.Fetched m ->
          m.snapshot().map(BackgroundParser::of).or(() -> entries(m.entries()));
      case PeerMessage.Promise m when m.report().text().length() > LONG_REPORT ->
          Optional.of(() -> NodeReport.of(m.report()));
      case PeerMessage.Install m -> Optional.of(of(m.snapshot()));
      case null, default -> Optional.empty();
    };
  }

  private static Runnable of(LedgerSnapshot snapshot) {
    return () -> {
      if (!snapshot.state().isEmpty()) {
        Json.read(snapshot.state(), ClusterRecord.class)
            .revision()
            .ifPresent(revision -> ConfigLoader.prepare(revision.yaml()));
      }
    };
  }

  private static Optional<Runnable> entries(List<LogEntry> entries) {
    List<String> unread =
        entries.stream()
            .map(LogEntry::entry)
            .filter(LedgerEntry.DefinitionsApplied.class::isInstance)
            .map(entry -> ((LedgerEntry.DefinitionsApplied) entry).yaml())
            .filter(yaml -> !ConfigLoader.isPrepared(yaml))
            .toList();
    return unread.isEmpty()
        ? Optional.empty()
        : Optional.of(() -> unread.forEach(ConfigLoader::prepare));
  }

  @Override
  public void close() {
    reader.shutdownNow();
  }
}

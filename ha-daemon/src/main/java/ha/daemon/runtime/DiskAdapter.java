package ha.daemon.runtime;

import ha.core.controller.event.CoreEvent;
import ha.daemon.runtime.host.HostMonitor;
import ha.daemon.runtime.host.StateDiskCheck;
import ha.daemon.runtime.loop.WorkThread;
import ha.fencing.watchdog.RealTimePriority;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.Meta;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Performs the core's disk writes in order, on a thread that may block. */
final class DiskAdapter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskAdapter.class);
  private static final Duration SLOW = Duration.ofMillis(500);

  private final LedgerStore store;
  private final Consumer<Meta> marker;
  private final Consumer<CoreEvent> loop;
  private final HostMonitor host;
  private final WorkThread thread;

  /** Why the last write failed, or empty. Confined to the disk thread. */
  private String trouble = "";

  /**
   * @param fatal called on an unexpected exception, such as a bug in the store
   */
  DiskAdapter(
      LedgerStore store,
      Consumer<Meta> marker,
      HostMonitor host,
      Consumer<CoreEvent> loop,
      Consumer<Throwable> fatal) {
    this.store = store;
    this.marker = marker;
    this.host = host;
    this.loop = loop;
    this.thread = new WorkThread(RealTimePriority.threads("disk"), fatal);
  }

  void persist(AgreementEffect.Persist effect) {
    thread.execute(() -> write(effect));
  }

  private void write(AgreementEffect.Persist effect) {
    long began = System.nanoTime();
    if (effect.write() instanceof DiskWrite.SaveMeta save) {
      marker.accept(save.meta());
    }
    try {
      store.perform(effect.write());
      Duration took = Duration.ofNanos(System.nanoTime() - began);
      if (took.compareTo(SLOW) > 0) {
        LOG.warn("writing the cluster state to disk took {} ms", took.toMillis());
      }
      loop.accept(new CoreEvent.ForAgreement(new AgreementEvent.Persisted(effect.ticket())));
      if (!trouble.isEmpty()) {
        LOG.info("the cluster state can be written again");
        trouble = "";
        host.ledgerWritten(Optional.empty());
      }
    } catch (IOException e) {
      host.ledgerWritten(Optional.of(e));
      String cause = host.stateDirectory() + ": " + StateDiskCheck.reason(e);
      if (!trouble.equals(cause)) {
        LOG.error("cannot write the cluster state: {}; retrying", cause);
        trouble = cause;
      }
      loop.accept(
          new CoreEvent.ForAgreement(new AgreementEvent.PersistFailed(effect.ticket(), cause)));
    }
  }

  @Override
  public void close() {
    if (!thread.finish(Duration.ofSeconds(5))) {
      LOG.warn("a write of the cluster state is still in progress");
    }
    try {
      store.close();
    } catch (IOException e) {
      LOG.warn("cannot close the cluster state: {}", e.getMessage());
    }
  }
}

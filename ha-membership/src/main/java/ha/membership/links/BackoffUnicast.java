package ha.membership.links;

import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Table;
import org.jspecify.annotations.Nullable;

/**
 * JGroups' reliable unicast protocol with exponential backoff. The original retransmits all
 * unacknowledged messages ten times per second, indefinitely. This subclass retransmits fewer
 * messages, and less often, while there is no progress. Its timer does not run while the
 * connections are idle.
 */
final class BackoffUnicast extends UNICAST3 {
  private static final Duration MAX_SENDING = Duration.ofSeconds(10);
  private static final Duration MAX_ASKING = Duration.ofSeconds(1);

  /** Later retries resend only about this many messages, enough to detect that the path works. */
  private static final int SAMPLE = 16;

  private final Map<Address, Backoff> newest = new ConcurrentHashMap<>();
  private final Map<Address, Backoff> asked = new ConcurrentHashMap<>();
  private final Map<Address, Backoff> asking = new ConcurrentHashMap<>();
  private final AtomicBoolean roundIsDue = new AtomicBoolean();

  BackoffUnicast() {
    // Keep the protocol ID of UNICAST3, which peers expect in every message header.
    setId(ClassConfigurator.getProtocolId(UNICAST3.class));
  }

  /** Disables the periodic task. Message traffic schedules retransmission rounds instead. */
  @Override
  public void startRetransmitTask() {}

  private void callForRound() {
    if (running && roundIsDue.compareAndSet(false, true)) {
      var _ = timer.schedule(this::round, xmit_interval, TimeUnit.MILLISECONDS, sends_can_block);
    }
  }

  /** Sends acknowledgments, requests missing messages, and resends unacknowledged ones. */
  private void round() {
    roundIsDue.set(false);
    if (getNumUnackedMessages() > 0 || getXmitTableMissingMessages() > 0) {
      callForRound();
    }
    triggerXmit();
  }

  @Override
  public @Nullable Object down(Message message) {
    try {
      return super.down(message);
    } finally {
      callForRound();
    }
  }

  /** Drops messages without a unicast header. */
  @Override
  public @Nullable Object up(Message message) {
    try {
      return message.getHeader(id) == null ? null : super.up(message);
    } finally {
      callForRound();
    }
  }

  @Override
  public void up(MessageBatch batch) {
    for (Iterator<Message> all = batch.iterator(); all.hasNext(); ) {
      if (all.next().getHeader(id) == null) {
        all.remove();
      }
    }
    try {
      super.up(batch);
    } finally {
      callForRound();
    }
  }

  /** Resends the latest unacknowledged message, so that the peer can detect gaps. */
  @Override
  protected void retransmit(Message message) {
    Address peer = message.getDest();
    if (backoff(newest, peer, MAX_SENDING).allows(acknowledged(peer), System.nanoTime())) {
      super.retransmit(message);
    }
  }

  /** Resends the messages that the peer has requested. */
  @Override
  protected void handleXmitRequest(Address peer, SeqnoList missing) {
    Backoff backoff = backoff(asked, peer, MAX_SENDING);
    if (missing.isEmpty() || !backoff.allows(acknowledged(peer), System.nanoTime())) {
      return;
    }
    if (!backoff.isFirst()) {
      missing.removeHigherThan(missing.getFirst() + SAMPLE);
    }
    super.handleXmitRequest(peer, missing);
  }

  /** Requests missing messages from the peer. */
  @Override
  protected void retransmit(SeqnoList missing, Address peer, Address realPeer) {
    if (backoff(asking, peer, MAX_ASKING).allows(missing.getFirst(), System.nanoTime())) {
      super.retransmit(missing, peer, realPeer);
    }
  }

  private long acknowledged(Address peer) {
    Table<Message> window = getSendWindow(peer);
    return window == null ? 0 : window.getLow();
  }

  private static Backoff backoff(Map<Address, Backoff> all, Address peer, Duration longest) {
    return all.computeIfAbsent(peer, p -> new Backoff(longest));
  }

  @Override
  public void removeSendConnection(Address peer) {
    super.removeSendConnection(peer);
    newest.remove(peer);
    asked.remove(peer);
  }

  @Override
  public void removeReceiveConnection(Address peer) {
    super.removeReceiveConnection(peer);
    asking.remove(peer);
  }
}

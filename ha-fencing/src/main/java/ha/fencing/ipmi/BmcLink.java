package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.ipmi.wire.RmcpPacket;
import ha.model.Durations;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A UDP socket to one BMC for one operation. It retransmits a request until the matching response
 * arrives or the deadline passes. Not thread-safe.
 *
 * <p>The retransmission timeout adapts to the response times, so that packet loss causes little
 * delay on a fast BMC.
 *
 * <p>Before a retransmission, cheap presence pings distinguish packet loss from a slow BMC. If the
 * BMC answers the ping but not the request, a packet was lost. If it answers neither, it is still
 * busy. The request is not repeated then, because some BMCs would execute both copies.
 */
final class BmcLink implements AutoCloseable {
  private static final long FIRST_WAIT = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long MIN_WAIT = TimeUnit.MILLISECONDS.toNanos(150);
  private static final long MAX_WAIT = TimeUnit.SECONDS.toNanos(2);

  /** Attempts before backoff starts. With a known response time, loss is likelier than delay. */
  private static final int AT_ONE_PACE = 4;

  /** The number of pings per burst, because pings can be lost too. */
  private static final int PINGS = 4;

  private static final long CANCEL_POLL_MILLIS = 10;

  private static final Duration INITIAL_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(12);

  private final DatagramSocket socket;
  private final Deadline deadline;
  private final Deadline firstAnswerBy;
  private final PresencePings pings = new PresencePings();
  private final byte[] buffer = new byte[2048];
  private long waitNanos = FIRST_WAIT;
  private long learnedNanos;

  /** Whether {@link #learnedNanos} was measured without a retransmission. */
  private boolean paceKnown;

  private Duration timeout = INITIAL_TIMEOUT;
  private boolean heard;
  private boolean refused;
  private int sent;
  private Optional<BooleanSupplier> canceled = Optional.empty();

  BmcLink(InetSocketAddress bmc, Deadline deadline, Duration connectTimeout) throws IpmiFailure {
    this.deadline = deadline;
    this.firstAnswerBy = deadline.atMost(connectTimeout);
    try {
      socket = new DatagramSocket();
    } catch (IOException e) {
      throw IpmiFailure.ended(Cause.FAILED, "no UDP socket: " + e.getMessage());
    }
    try {
      socket.connect(bmc);
    } catch (IOException e) {
      socket.close();
      throw IpmiFailure.ended(Cause.UNREACHABLE, "cannot reach " + bmc + ": " + e.getMessage());
    }
  }

  Deadline deadline() {
    return deadline;
  }

  /** Makes exchanges fail as soon as the condition is true. {@link #send} keeps working. */
  void cancelWhen(BooleanSupplier condition) {
    canceled = Optional.of(condition);
  }

  private void throwIfCanceled() throws IpmiFailure {
    if (canceled.isPresent() && canceled.get().getAsBoolean()) {
      throw IpmiFailure.ended(Cause.CANCELLED, "canceled");
    }
  }

  /** Whether the BMC has sent anything other than ping replies. */
  boolean heard() {
    return heard;
  }

  /**
   * Retransmits until a response is accepted, or until the session may have expired. If the BMC
   * supports pings, the timeout starts only when it answers one. Otherwise each failure extends the
   * next timeout, because the BMC may just be slow.
   *
   * @param message builds a packet; called again after a loss
   * @param accept extracts the response from a frame, if the frame matches
   * @throws IpmiFailure on a timeout, at the deadline, or if the socket is unusable
   */
  <T> T exchange(Supplier<byte[]> message, Function<RmcpPacket, Optional<T>> accept)
      throws IpmiFailure {
    Duration limit = timeout;
    try {
      return exchange(message, accept, deadline, limit);
    } catch (IpmiFailure e) {
      if (!pings.works()) {
        timeout = Durations.min(timeout.multipliedBy(2), MAX_TIMEOUT);
      }
      throw e;
    }
  }

  /** Performs an exchange that takes at most {@code limit}. */
  <T> T exchange(Supplier<byte[]> message, Function<RmcpPacket, Optional<T>> accept, Duration limit)
      throws IpmiFailure {
    return exchange(message, accept, deadline.atMost(limit), limit);
  }

  private <T> T exchange(
      Supplier<byte[]> message,
      Function<RmcpPacket, Optional<T>> accept,
      Deadline end,
      Duration longestSilence)
      throws IpmiFailure {
    throwIfCanceled();
    long wait = learnedNanos > 0 ? learnedNanos : waitNanos;
    long first = System.nanoTime();
    byte[] datagram = message.get();
    pings.newExchange();
    for (int tries = 1; ; tries++) {
      long from = System.nanoTime();
      pings.newMessage();
      send(datagram);
      if (sent == 1) {
        send(pings.next()); // Detects early whether this BMC answers pings.
      }
      Optional<T> answer = receive(end.atMost(Duration.ofNanos(wait)), accept, false);
      wait = answer.isPresent() ? wait : longer(wait, tries);
      long round = wait;
      while (answer.isEmpty() && !pings.answered()) {
        giveUpIfSilent(first, end, longestSilence);
        ping();
        if (!pings.works()) {
          break;
        }
        answer = receive(end.atMost(Duration.ofNanos(round)), accept, true);
        round = Math.min(2 * round, MAX_WAIT);
      }
      if (answer.isPresent()) {
        long now = System.nanoTime();
        learn(tries, now - first, now - from);
        return answer.get();
      }
      giveUpIfSilent(first, end, longestSilence);
      byte[] next = message.get();
      if (pings.works() && !Arrays.equals(next, datagram)) {
        send(next); // Each copy is a new packet, so send two in case one is lost.
        datagram = message.get();
      } else if (2 * pings.silence(first).toNanos() >= longestSilence.toNanos()) {
        datagram = next;
      }
    }
  }

  private long longer(long wait, int tries) {
    long next = wait;
    if (pings.works()) {
      next = tries < AT_ONE_PACE ? wait : Math.max(wait, Math.min(wait * 3 / 2, MAX_WAIT / 2));
    } else if (!heard) {
      next = Math.min(wait * 3 / 2, MAX_WAIT / 2); // No reply yet, so overload is unlikely.
    } else if (learnedNanos == 0 || tries >= AT_ONE_PACE) {
      next = Math.min(2 * wait, MAX_WAIT);
    }
    if (learnedNanos == 0) {
      waitNanos = next;
    }
    return next;
  }

  private void giveUpIfSilent(long first, Deadline end, Duration longestSilence)
      throws IpmiFailure {
    if (!heard && !pings.works() && firstAnswerBy.passed()) {
      throw IpmiFailure.ended(Cause.UNREACHABLE, noAnswer());
    }
    if (end.passed() || pings.silence(first).compareTo(longestSilence) >= 0) {
      throw IpmiFailure.silence(heard ? "the BMC stopped responding" : noAnswer());
    }
  }

  private void ping() throws IpmiFailure {
    for (int i = 0; i < PINGS; i++) {
      send(pings.next());
    }
  }

  /** Sends without waiting for an answer. */
  void send(byte[] datagram) throws IpmiFailure {
    try {
      sent++;
      socket.send(new DatagramPacket(datagram, datagram.length));
    } catch (PortUnreachableException e) {
      refused = true; // The BMC may be starting, so retry later.
    } catch (IOException e) {
      throwIfInterrupted();
      refused = true; // A missing route or a full queue may also be temporary.
    }
  }

  /** Sleeps for the duration, but not past the deadline. */
  void pause(Duration duration) throws IpmiFailure {
    Deadline until = deadline.atMost(duration);
    try {
      TimeUnit.NANOSECONDS.sleep(until.remainingNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throwIfInterrupted();
    }
  }

  private <T> Optional<T> receive(
      Deadline until, Function<RmcpPacket, Optional<T>> accept, boolean orPong) throws IpmiFailure {
    while (!until.passed() && !(orPong && pings.answered())) {
      throwIfCanceled();
      try {
        long millis = TimeUnit.NANOSECONDS.toMillis(until.remainingNanos());
        boolean polls = canceled.isPresent();
        socket.setSoTimeout(
            (int) Math.max(1, polls ? Math.min(millis, CANCEL_POLL_MILLIS) : millis));
        DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
        socket.receive(packet);
        Optional<RmcpPacket> frame = RmcpPacket.parse(Arrays.copyOf(buffer, packet.getLength()));
        if (frame.isPresent()) {
          refused = false;
          if (frame.get() instanceof RmcpPacket.Pong(int tag)) {
            pings.heard(tag);
            continue;
          }
          heard = true;
          Optional<T> answer = accept.apply(frame.get());
          if (answer.isPresent()) {
            return answer;
          }
        }
      } catch (SocketTimeoutException e) {
        if (canceled.isEmpty()) {
          return Optional.empty();
        }
      } catch (IOException e) {
        throwIfInterrupted();
        refused = true;
        pause(until.remaining()); // The port is closed, but the BMC may be starting.
      }
    }
    return Optional.empty();
  }

  /**
   * Updates the retransmission timeout. After a retransmission, the response may belong to any
   * copy. Assume packet loss if it arrived quickly compared with the known response time, or if
   * that time is unknown and the BMC answers pings. Otherwise assume a slower BMC, at worst
   * measured from the first copy.
   */
  private void learn(int tries, long sinceFirstNanos, long sinceLatestNanos) {
    if (tries == 1 || (pings.works() && !paceKnown)) {
      paceKnown = tries == 1;
      learnedNanos = Math.clamp(4 * sinceLatestNanos, MIN_WAIT, MAX_WAIT);
    } else if (!paceKnown) {
      long slower = sinceFirstNanos + sinceFirstNanos / 4;
      learnedNanos = Math.clamp(slower, Math.max(learnedNanos, MIN_WAIT), MAX_WAIT);
    } else if (sinceLatestNanos >= learnedNanos / 4) {
      learnedNanos = Math.min(2 * learnedNanos, MAX_WAIT);
    }
  }

  private String noAnswer() {
    return "no answer from "
        + socket.getInetAddress().getHostAddress()
        + " port "
        + socket.getPort()
        + " after "
        + sent
        + " packets"
        + (refused ? "; the port is closed or there is no route" : "")
        + (pings.works()
            ? "; it responds to pings, so check that IPMI over LAN is enabled"
            : "; check the address, the cable, and that IPMI over LAN is enabled");
  }

  private static void throwIfInterrupted() throws IpmiFailure {
    if (Thread.currentThread().isInterrupted()) {
      throw IpmiFailure.ended(Cause.CANCELLED, "interrupted");
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}

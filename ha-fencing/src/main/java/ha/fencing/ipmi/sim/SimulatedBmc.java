package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.RmcpPacket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A BMC in software: IPMI 2.0 over UDP with cipher suites 3 and 17, accounts, sessions and chassis
 * commands. Works with {@code ipmitool -I lanplus} and {@code fence_ipmilan}. Thread-safe; runs
 * until closed.
 */
public final class SimulatedBmc implements AutoCloseable {
  public final SimulatedSensors sensors = new SimulatedSensors();

  private final DatagramSocket socket;
  private final BmcPower power;
  private final BmcSessions sessions;
  private final BmcCommands commands;
  private final AtomicBoolean forget = new AtomicBoolean();
  private final AtomicInteger sensorRequests = new AtomicInteger();
  private final Random random;
  private final Thread thread;
  private volatile BmcFaults faults = BmcFaults.NONE;

  private SimulatedBmc(DatagramSocket socket, Options options) {
    this.socket = socket;
    this.power = new BmcPower(options.power);
    this.sessions = new BmcSessions(options.users, options.kg, options.guid);
    this.commands =
        new BmcCommands(
            power,
            new BmcUserCommands(options.users),
            new BmcSensorCommands(sensors),
            options.guid);
    this.random = new Random(options.seed);
    this.thread = Thread.ofPlatform().daemon().name("bmc-" + port()).unstarted(this::serve);
  }

  /** A builder for a simulated BMC. Not thread-safe. */
  public static final class Options {
    private final PowerSwitch power;
    private final List<BmcUser> users;
    private byte[] kg = new byte[0];
    private byte[] guid = "simulated-bmc-01".getBytes(StandardCharsets.US_ASCII);
    private InetSocketAddress address =
        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    private long seed = 1;

    private Options(PowerSwitch power, List<BmcUser> users) {
      this.power = power;
      this.users = List.copyOf(users);
    }

    /** Where to listen; a free port of 127.0.0.1 by default. */
    public Options listen(InetSocketAddress where) {
      address = where;
      return this;
    }

    /** Sets the BMC key (Kg). By default, the user's password is used instead. */
    public Options kg(byte[] key) {
      kg = key.clone();
      return this;
    }

    /** Sets the 16-byte system GUID. */
    public Options guid(byte[] number) {
      guid = number.clone();
      return this;
    }

    /** Sets the random seed for packet loss. */
    public Options seed(long value) {
      seed = value;
      return this;
    }

    /**
     * Starts the BMC.
     *
     * @throws UncheckedIOException if the address cannot be used
     */
    public SimulatedBmc start() {
      try {
        SimulatedBmc bmc = new SimulatedBmc(new DatagramSocket(address), this);
        bmc.thread.start();
        return bmc;
      } catch (IOException e) {
        throw new UncheckedIOException("simulated BMC cannot listen on " + address, e);
      }
    }
  }

  /** A BMC for this power switch and these accounts. */
  public static Options of(PowerSwitch power, BmcUser... users) {
    return new Options(power, List.of(users));
  }

  /** UDP port. */
  public int port() {
    return socket.getLocalPort();
  }

  /** Replaces the faults. */
  public void faults(BmcFaults now) {
    faults = now;
  }

  /** Answers the next chassis commands, reading power included, with "node busy". */
  public void busyFor(int count) {
    commands.busyFor(count);
  }

  /** Answers the next power-ons with this code and ignores them. Code 0 reports a false success. */
  public void refuseUps(int count, int code) {
    commands.refuseUps(count, code);
  }

  /** Forgets every session, as a restarted BMC does. */
  public void restart() {
    forget.set(true);
  }

  /** The number of power commands received, including those that a lying BMC ignored. */
  public int powerCommands() {
    return power.commands();
  }

  /** The number of requests for sensors and their records so far. */
  public int sensorRequests() {
    return sensorRequests.get();
  }

  private void serve() {
    byte[] buffer = new byte[2048];
    while (!socket.isClosed()) {
      try {
        DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
        socket.receive(packet);
        BmcFaults now = faults;
        if (forget.getAndSet(false)) {
          sessions.clear();
        }
        if (now.dead || power.justDropped(now.silentAfterOff) || lost(now)) {
          continue;
        }
        SocketAddress from = packet.getSocketAddress();
        answer(Arrays.copyOf(buffer, packet.getLength()), now).ifPresent(a -> send(a, from, now));
      } catch (IOException e) {
        // A closed socket ends the loop. Errors from an unreachable client are ignored.
      }
    }
  }

  private boolean lost(BmcFaults now) {
    return now.lossPercent > 0 && random.nextInt(100) < now.lossPercent;
  }

  private Optional<byte[]> answer(byte[] datagram, BmcFaults now) {
    return RmcpPacket.parse(datagram)
        .flatMap(frame ->
            switch (frame) {
              case RmcpPacket.Ping(int tag) ->
                  now.pingless ? Optional.empty() : Optional.of(RmcpPacket.pong(tag));
              case RmcpPacket.Pong pong -> Optional.empty();
              case RmcpPacket.Sessionless bare ->
                  IpmiMessage.parse(bare.message())
                      .map(m -> commands.answer(m, Optional.empty(), now))
                      .map(m -> RmcpPacket.sessionless(m.bytes()));
              case RmcpPacket.Plus plus -> plus(plus, now);
            });
  }

  private Optional<byte[]> plus(RmcpPacket.Plus frame, BmcFaults now) {
    if (frame.type() != IpmiCodes.IPMI) {
      return frame.bare() ? sessions.answer(frame, now) : Optional.empty();
    }
    if (frame.bare()) {
      return IpmiMessage.parse(frame.payload())
          .map(m -> commands.answer(m, Optional.empty(), now))
          .map(m -> RmcpPacket.bare(IpmiCodes.IPMI, m.bytes()));
    }
    return sessions.active(frame.session()).flatMap(session -> inSession(session, frame, now));
  }

  private Optional<byte[]> inSession(BmcSession session, RmcpPacket.Plus frame, BmcFaults now) {
    Optional<IpmiMessage> request =
        session
            .cipher
            .orElseThrow()
            .open(frame)
            .filter(p -> session.window.accept(frame.sequence()) || now.sloppy)
            .flatMap(IpmiMessage::parse);
    if (request.isEmpty()) {
      return Optional.empty();
    }
    session.lastUsedNanos = System.nanoTime();
    int function = request.get().networkFunction();
    if (function == IpmiCodes.SENSOR || function == IpmiCodes.STORAGE) {
      sensorRequests.incrementAndGet();
      if (now.sensorsHang) {
        return Optional.empty();
      }
    }
    IpmiMessage answer = commands.answer(request.get(), Optional.of(session), now);
    if (function == IpmiCodes.APPLICATION && request.get().command() == IpmiCodes.CLOSE_SESSION) {
      sessions.remove(session);
    }
    byte[] bytes = answer.bytes();
    if (now.badChecksums) {
      bytes[bytes.length - 1] ^= 1;
    }
    session.sequence++;
    return Optional.of(
        session
            .cipher
            .orElseThrow()
            .seal(IpmiCodes.IPMI, session.console, session.sequence, bytes));
  }

  private void send(byte[] answer, SocketAddress to, BmcFaults now) {
    if (lost(now)) {
      return;
    }
    if (now.replyDelay.isZero()) {
      sendNow(answer, to, now);
      return;
    }
    Thread.ofVirtual()
        .start(() -> {
          try {
            TimeUnit.NANOSECONDS.sleep(now.replyDelay.toNanos());
            sendNow(answer, to, now);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private void sendNow(byte[] answer, SocketAddress to, BmcFaults now) {
    try {
      socket.send(new DatagramPacket(answer, answer.length, to));
      if (now.duplicate) {
        socket.send(new DatagramPacket(answer, answer.length, to));
      }
    } catch (IOException e) {
      // The client is gone or the BMC is closed, so drop the response.
    }
  }

  @Override
  public void close() {
    socket.close();
    power.close();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

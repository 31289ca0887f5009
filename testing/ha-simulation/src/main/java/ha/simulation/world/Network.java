package ha.simulation.world;

import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The network between the hosts. Heartbeats can be lost, delayed, duplicated or reordered. Messages
 * between two running daemons arrive once and in order, but late on a bad path. They are lost if
 * either daemon dies or the path stays cut.
 */
public final class Network {
  private static final Duration RETRY = Duration.ofMillis(200);
  private static final Duration PORT_PROBES = Duration.ofMillis(110);
  private static final Duration GIVE_UP = Duration.ofSeconds(12);

  private final World world;
  private final Dice dice;
  private final Map<Integer, Integer> cuts = new HashMap<>();
  private final Map<Integer, Integer> rejects = new HashMap<>();
  private final Map<String, Stream> streams = new HashMap<>();
  private Predicate<ControllerMessage> lostMessages = _ -> false;
  private Predicate<Machine> impaired = _ -> true;
  private double loss;
  private double duplication;
  private Duration slowness = Duration.ZERO;

  /** The messages from one daemon incarnation to another. */
  private static final class Stream {
    final SimulatedDaemon from;
    final SimulatedDaemon to;
    final Deque<Sent> waiting = new ArrayDeque<>();
    boolean moving;

    Stream(SimulatedDaemon from, SimulatedDaemon to) {
      this.from = from;
      this.to = to;
    }
  }

  private record Sent(CoreEvent event, long atNanos) {}

  Network(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
  }

  private static int path(Machine from, Machine to) {
    return from.index() * 64 + to.index();
  }

  /** Whether anything gets through. */
  public boolean isOpen(Machine from, Machine to) {
    return cuts.getOrDefault(path(from, to), 0) == 0;
  }

  /** Cuts one direction. Each cut needs its own call of {@link #mend}. */
  public void cut(Machine from, Machine to) {
    cuts.merge(path(from, to), 1, Integer::sum);
  }

  /** Takes one cut back. */
  public void mend(Machine from, Machine to) {
    cuts.computeIfPresent(path(from, to), (p, n) -> n <= 1 ? null : n - 1);
  }

  /** Cuts one direction with a firewall rule that answers "port unreachable". */
  public void reject(Machine from, Machine to) {
    cut(from, to);
    rejects.merge(path(from, to), 1, Integer::sum);
  }

  /** Removes one such rule. */
  public void accept(Machine from, Machine to) {
    mend(from, to);
    rejects.computeIfPresent(path(from, to), (p, n) -> n <= 1 ? null : n - 1);
  }

  /** Repairs all network faults. */
  public void heal() {
    rejects.clear();
    cuts.clear();
    lostMessages = _ -> false;
    impaired = _ -> true;
    loss = 0;
    duplication = 0;
    slowness = Duration.ZERO;
  }

  /** Loses these messages until the next repair. Their senders repeat them. */
  public void lose(Predicate<ControllerMessage> messages) {
    lostMessages = messages;
  }

  /** Sets the fraction of packets that are lost. */
  public void setLoss(double share) {
    loss = share;
  }

  /** Sets the fraction of packets that are duplicated. */
  public void setDuplication(double share) {
    duplication = share;
  }

  /** Sets the maximum extra delay of a packet. */
  public void setSlowness(Duration most) {
    slowness = most;
  }

  /** Loses and delays only the packets to and from this machine, until the next repair. */
  public void impair(Machine machine, double share, Duration mostDelay) {
    impaired = machine::equals;
    loss = share;
    slowness = mostDelay;
  }

  private boolean isImpaired(Machine from, Machine to) {
    return impaired.test(from) || impaired.test(to);
  }

  private boolean loses(Machine from, Machine to) {
    return dice.chance(loss) && isImpaired(from, to);
  }

  private Duration delay(Machine from, Machine to) {
    long most = isImpaired(from, to) ? slowness.toMillis() : 0;
    return dice.millis(0, 2).plus(most == 0 ? Duration.ZERO : dice.millis(0, most));
  }

  void beat(SimulatedDaemon from, Machine to, CoreEvent event) {
    int copies = dice.chance(duplication) ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      boolean lost = loses(from.machine(), to);
      Duration delay = delay(from.machine(), to);
      if (!lost && isOpen(from.machine(), to)) {
        world.timeline().after(delay, () -> arrives(from, to, event));
      } else if (!lost && to.isPowered() && rejects.containsKey(path(from.machine(), to))) {
        from.later(delay.plus(PORT_PROBES), () -> rejected(from, to));
      }
    }
  }

  /** The links report a closed port only if no packet arrives from that node meanwhile. */
  private void rejected(SimulatedDaemon sender, Machine host) {
    Machine from = sender.machine();
    if (rejects.containsKey(path(from, host)) && !isOpen(host, from)) {
      sender.step(new CoreEvent.ForAgreement(new AgreementEvent.ProcessGone(host.name())));
    }
  }

  private void arrives(SimulatedDaemon from, Machine to, CoreEvent event) {
    if (!to.isPowered() || !isOpen(from.machine(), to)) {
      return;
    }
    if (to.daemon().isPresent()) {
      to.daemon().get().deliver(event);
    } else if (isOpen(to, from.machine()) && !loses(to, from.machine())) {
      from.later(delay(to, from.machine()), () -> gone(from, to));
    }
  }

  /** Reports a closed port if the host has no daemon. */
  private void gone(SimulatedDaemon to, Machine host) {
    if (host.daemon().isEmpty()) {
      to.step(new CoreEvent.ForAgreement(new AgreementEvent.ProcessGone(host.name())));
    }
  }

  /** A daemon's process ended; its connections are closed. */
  void processGone(Machine host) {
    streams.values().removeIf(s -> s.from.isDead() || s.to.isDead());
    for (Machine other : world.machines()) {
      if (other != host && isOpen(host, other) && isOpen(other, host)) {
        other
            .daemon()
            .ifPresent(
                d -> d.later(dice.millis(1, 150).plus(delay(host, other)), () -> gone(d, host)));
      }
    }
  }

  /** A new daemon has opened its port and greets the others. */
  void processStarted(Machine host) {
    CoreEvent event = new CoreEvent.ForAgreement(new AgreementEvent.ProcessStarted(host.name()));
    for (Machine other : world.machines()) {
      if (other != host && isOpen(host, other) && isOpen(other, host)) {
        other.daemon().ifPresent(daemon -> daemon.deliver(event));
      }
    }
  }

  void send(SimulatedDaemon from, Machine to, CoreEvent event) {
    if (to.daemon().isEmpty()
        || (event instanceof CoreEvent.MessageReceived e && lostMessages.test(e.message()))) {
      return;
    }
    SimulatedDaemon receiver = to.daemon().get();
    Stream stream =
        streams.computeIfAbsent(
            from.number() + ">" + receiver.number(), key -> new Stream(from, receiver));
    stream.waiting.add(new Sent(event, world.timeline().nowNanos()));
    if (!stream.moving) {
      stream.moving = true;
      world.timeline().after(delay(from.machine(), to), () -> move(stream));
    }
  }

  private void move(Stream stream) {
    if (stream.from.isDead() || stream.to.isDead()) {
      stream.waiting.clear();
    }
    Sent next = stream.waiting.peek();
    if (next == null) {
      stream.moving = false;
      return;
    }
    boolean open =
        isOpen(stream.from.machine(), stream.to.machine())
            && isOpen(stream.to.machine(), stream.from.machine());
    long age = world.timeline().nowNanos() - next.atNanos();
    if (!open || loses(stream.from.machine(), stream.to.machine())) {
      if (age > GIVE_UP.toNanos()) {
        stream.waiting.clear();
      }
      world.timeline().after(RETRY, () -> move(stream));
      return;
    }
    stream.waiting.remove();
    stream.to.deliver(next.event());
    boolean more = !stream.waiting.isEmpty();
    stream.moving = more;
    if (more) {
      world.timeline().after(dice.millis(0, 1), () -> move(stream));
    }
  }
}

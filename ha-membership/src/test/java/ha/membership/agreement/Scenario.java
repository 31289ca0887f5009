package ha.membership.agreement;

import ha.membership.ledger.LastMan;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Drives a cluster in virtual time with one command per line, and returns the nodes' messages and
 * actions. Commands include {@code start alice bob}, {@code kill alice} (the daemon), {@code off
 * alice} (the power), {@code pause alice 900ms}, {@code heal}, {@code run 2s}, {@code leave alice},
 * {@code snapshot alice} and {@code show}. The others are documented at their methods. A command
 * without nodes applies to all.
 */
final class Scenario {
  private static final Duration LONGEST = Duration.ofMinutes(2);

  private static final Pattern NOTE = Pattern.compile("Noted\\[at=[^,]*, text=([^,]*)");

  private World world = new World(1, Set.of());
  private final Deque<Line> answer = new ArrayDeque<>();
  private List<Host> acting = List.of();
  private long began;
  private ClusterSettings settings = World.QUICK_BMCS;

  /** Nodes with the same message at the same time share one line. */
  private record Line(String time, List<String> who, String text) {
    @Override
    public String toString() {
      String whose = who.isEmpty() ? "" : String.join(" ", who) + ": ";
      return (time.isEmpty() ? "" : "%-7s".formatted(time)) + whose + text + "\n";
    }
  }

  /** Executes one line. Every line of the output ends with a line break. */
  String command(String line) {
    answer.clear();
    began = world.now();
    String[] words = line.split("\\s+");
    String[] rest = Arrays.copyOfRange(words, 1, words.length);
    switch (words[0]) {
      case "nodes" -> nodes(rest);
      case "allow" -> allow(rest[0]);
      case "defaults" -> settings = ClusterSettings.named("test");
      case "handover" -> event(rest[0], new AgreementEvent.HandOver(host(rest[1]).name, "a test"));
      case "cluster" -> cluster(rest);
      case "start" -> some(rest).forEach(Host::start);
      case "kill", "off" -> end(some(rest), words[0].equals("off"));
      case "closed" -> closed(host(rest[0]).name);
      case "pause" -> host(rest[0]).pause(time(rest[1]));
      case "cut" -> cut(line.substring("cut".length()));
      case "heal" -> world.healAll();
      case "run" -> pass(time(rest[0]), () -> false);
      case "until" -> until(rest);
      case "write" -> write(rest[0]);
      case "define" -> define(rest);
      case "claim" ->
          event(rest[0], new AgreementEvent.FencePriorityChanged(Long.parseLong(rest[1])));
      case "leave" -> some(rest).forEach(node -> node.event(new AgreementEvent.LeaveRequested()));
      case "condemn" -> event(rest[0], new AgreementEvent.OwnFenceRequired("a stop failed"));
      case "confirm" -> confirm(host(rest[0]), host(rest[1]));
      case "alone" -> event(rest[0], new AgreementEvent.QuorumForced("root", "it is scrap"));
      case "fencing" -> fencing(rest);
      case "disk" -> disk(host(rest[0]), rest[1]);
      case "snapshot" -> some(rest).forEach(Host::snapshot);
      case "fences" -> event(rest[0], new AgreementEvent.FencesInProgress(names(rest, 1)));
      case "record" -> record();
      case "show" -> some(rest).forEach(this::show);
      default -> throw new IllegalArgumentException("unknown command: " + line);
    }
    if (!world.violations.isEmpty()) {
      throw new AssertionError(line + ": " + world.violations);
    }
    return answer.stream().map(Line::toString).collect(Collectors.joining());
  }

  /**
   * {@code nodes alice bob carol=0}: configures the nodes; carol has no vote, a witness only votes.
   */
  private void nodes(String[] names) {
    world = new World(5, Set.of(), settings, World.electorate(names));
    world.watcher = this::seen;
    acting = List.of();
  }

  /** {@code cluster alice bob carol}: forms a cluster, and runs it for a second. */
  private void cluster(String[] names) {
    nodes(names);
    world.startAll();
    pass(LONGEST, () -> world.together(world.all()));
    pass(Duration.ofSeconds(1), () -> false);
    answer.clear();
  }

  private void end(List<Host> hosts, boolean power) {
    hosts.forEach(power ? Host::powerOff : Host::crash);
    acting = acting.stream().filter(host -> !hosts.contains(host)).toList();
  }

  /** {@code allow wrong-words}: allows false fence confirmations, and therefore two leaders. */
  private void allow(String what) {
    switch (what) {
      case "forked-record" -> world.historyMayFork = true;
      case "wrong-words" -> {
        world.historyMayFork = true;
        world.truthfulFences = false;
        world.twoMayAct = true;
      }
      default -> throw new IllegalArgumentException(what);
    }
  }

  /** {@code closed bob}: all other nodes learn that the port of bob's daemon is closed. */
  private void closed(NodeName node) {
    for (Host other : world.all()) {
      if (!other.name.equals(node)) {
        other.event(new AgreementEvent.ProcessGone(node));
      }
    }
  }

  /** {@code cut alice | bob carol} cuts both directions, {@code cut alice > bob} only one. */
  private void cut(String sides) {
    boolean both = sides.contains("|");
    String[] two = sides.split("[|>]");
    for (Host from : some(two[0].strip().split("\\s+"))) {
      for (Host to : some(two[1].strip().split("\\s+"))) {
        world.cut(from.name.value(), to.name.value());
        if (both) {
          world.cut(to.name.value(), from.name.value());
        }
      }
    }
  }

  /**
   * {@code until together alice bob}: exactly these are in one open term; {@code until suspended
   * bob}, {@code until off bob}, {@code until left bob}; {@code until fencing}: a node requests a
   * fence. Prints how long it took.
   */
  private void until(String[] words) {
    List<Host> who = some(Arrays.copyOfRange(words, 1, words.length));
    int before = fences();
    BooleanSupplier holds =
        switch (words[0]) {
          case "together" -> () -> world.together(who);
          case "acting" -> () -> acting.containsAll(who);
          case "suspended" -> () -> who.stream().noneMatch(acting::contains);
          case "off" -> () -> who.stream().noneMatch(host -> host.powered);
          case "left" -> () -> who.stream().allMatch(host -> host.left);
          case "fencing" -> () -> fences() > before;
          default -> throw new IllegalArgumentException(words[0]);
        };
    say(pass(LONGEST, holds) ? "after " + since() : "never");
  }

  /** Advances the time until the condition is true. Returns false if that does not happen. */
  private boolean pass(Duration longest, BooleanSupplier holds) {
    long end = world.now() + longest.toNanos();
    while (!holds.getAsBoolean()) {
      if (world.now() >= end || !world.violations.isEmpty()) {
        return false;
      }
      world.run(Duration.ofMillis(1));
      List<Host> now = world.all().stream().filter(Scenario::acts).toList();
      if (!now.equals(acting)) {
        acting = now;
        told(Optional.empty(), "may act: " + (now.isEmpty() ? "nobody" : names(now)));
      }
    }
    return true;
  }

  private static boolean acts(Host host) {
    return host.running() && host.mayAct();
  }

  private int fences() {
    return world.all().stream()
        .mapToInt(host -> host.all(AgreementEffect.FencePeer.class).size())
        .sum();
  }

  /** {@code write hello}: the leader appends a note. Prints when it is acknowledged. */
  private void write(String text) {
    Host leader = world.leader().orElseThrow();
    leader.append(text);
    pass(LONGEST, () -> !leader.asked.containsValue(text));
    boolean safe = world.acknowledged.contains(text);
    say(safe ? "acknowledged after " + since() : "not acknowledged");
  }

  /** {@code record}: prints the committed notes. */
  private void record() {
    world.committed.forEach((index, entry) -> {
      Matcher note = NOTE.matcher(entry);
      if (note.find()) {
        say(index + " " + note.group(1));
      }
    });
  }

  /** {@code define alice bob}: the leader records a configuration with these nodes. */
  private void define(String[] names) {
    LedgerEntry entry =
        new LedgerEntry.DefinitionsApplied(World.EPOCH, String.join(" ", names), "a", "b");
    world.leader().orElseThrow().append("define", entry);
  }

  /** {@code confirm alice bob}: confirms to alice that bob's current incarnation is off. */
  private void confirm(Host told, Host off) {
    Incarnation incarnation =
        off.running() ? off.incarnation() : new Incarnation(world.wall().toEpochMilli());
    told.event(
        new AgreementEvent.FenceConfirmed(off.name, incarnation, "", "root", "looked at it"));
  }

  /**
   * {@code fencing fails}, {@code fencing works} and {@code fencing takes 10m} set the result and
   * duration of a fence. {@code fencing reads 50ms} answers early power queries after that delay.
   * {@code fencing misreads} always answers them with "off".
   */
  private void fencing(String[] words) {
    switch (words[0]) {
      case "fails" -> {
        world.loginsFail = false;
        world.all().forEach(host -> host.fencingWorks = false);
      }
      case "works" -> world.all().forEach(host -> host.fencingWorks = true);
      case "reads" -> world.readingTime = Optional.of(time(words[1]));
      case "refuses" -> world.loginsFail = true;
      case "misreads" -> world.readingsLie = true;
      case "takes" -> world.bmcTime = time(words[1]);
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  /**
   * {@code disk carol full}, {@code disk carol free}; {@code disk carol 2s}: each write takes that
   * long.
   */
  private static void disk(Host host, String how) {
    switch (how) {
      case "full", "free" -> host.disk.setFull(how.equals("full"));
      default -> host.diskTime = time(how);
    }
  }

  /** {@code show}: prints each node's term, and the reason why it waits if it may not act. */
  private void show(Host host) {
    say(host.name + ": " + state(host));
  }

  private static String state(Host host) {
    if (!host.running()) {
      return host.powered ? "daemon is down" : "off";
    }
    AgreementView view = host.view();
    String role = view.role() == PeerMessage.Role.LEADING ? "leads" : "follows in";
    String members = view.members().keySet().toString();
    return (host.mayAct()
            ? role + " term " + view.term() + " of " + members
            : "may not act, " + view.waitsFor())
        + view.lastMan().map(last -> "; last man, " + reason(last)).orElse("")
        + view.diskTrouble().map(trouble -> "; disk: " + trouble).orElse("")
        + "; record to "
        + view.commit();
  }

  private static String reason(LastMan last) {
    String how = last.left() ? " left" : " is off";
    return last.peer() + how + (last.ordered() ? ", by order" : "");
  }

  /** Adds the relevant effects to the output. */
  private void seen(Host host, AgreementEffect effect) {
    String text =
        switch (effect) {
          case AgreementEffect.Log say -> say.sentence();
          case AgreementEffect.FencePeer fence ->
              "[fences " + fence.node() + " in " + seconds(fence.delay()) + "]";
          case AgreementEffect.ReadPower read when world.readingTime.isPresent() ->
              "[reads the power state of " + read.node() + ", for " + seconds(read.within()) + "]";
          case AgreementEffect.RestorePeer on -> "[switches " + on.node() + " on]";
          case AgreementEffect.CancelFence off -> "[calls the fence off: " + off.reason() + "]";
          case AgreementEffect.AbortFence off -> "[breaks the fence off: " + off.reason() + "]";
          case AgreementEffect.Restored ignored -> "[takes over a snapshot]";
          case AgreementEffect.AppendFailed failed -> "[not recorded: " + failed.why() + "]";
          case AgreementEffect.NewIncarnation life -> "[new life: " + life.reason() + "]";
          case AgreementEffect.Evicted why -> "[ends everything: " + why.reason() + "]";
          case AgreementEffect.Left left -> "[exits: " + left.detail() + "]";
          case AgreementEffect.Committed one -> recorded(one);
          default -> "";
        };
    if (!text.isEmpty()) {
      told(Optional.of(host.name.value()), text);
    }
  }

  private void told(Optional<String> who, String text) {
    Line last = answer.peekLast();
    List<String> all = new ArrayList<>(who.stream().toList());
    if (last != null && !last.time.isEmpty()) {
      boolean authority = who.isEmpty() && last.who.isEmpty();
      if (authority || (last.text.equals(text) && !last.who.containsAll(all))) {
        answer.removeLast();
        all.addAll(0, last.who);
      }
    }
    answer.addLast(new Line(since(), all, text));
  }

  private void say(String text) {
    answer.addLast(new Line("", List.of(), text));
  }

  private String since() {
    return seconds(Duration.ofNanos(world.now() - began));
  }

  /** Describes a change of a node's state once, for the first node that commits it. */
  private String recorded(AgreementEffect.Committed one) {
    if (world.committed.containsKey(one.index())) {
      return "";
    }
    return switch (one.entry()) {
      case LedgerEntry.NodeLost lost -> "[records " + lost.node() + " as lost]";
      case LedgerEntry.NodeLeft left -> "[records that " + left.node() + " left]";
      case LedgerEntry.FenceConfirmed off -> "[records " + off.node() + " as off]";
      default -> "";
    };
  }

  private void event(String node, AgreementEvent event) {
    host(node).event(event);
  }

  private Host host(String name) {
    return some(name).getFirst();
  }

  private List<Host> some(String... names) {
    return names.length == 0
        ? List.copyOf(world.all())
        : Arrays.stream(names).map(world::host).toList();
  }

  private static SortedSet<NodeName> names(String[] words, int from) {
    return Arrays.stream(words)
        .skip(from)
        .map(NodeName::new)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String names(List<Host> hosts) {
    return hosts.stream().map(host -> host.name.value()).collect(Collectors.joining(" "));
  }

  private static Duration time(String text) {
    return text.endsWith("ms")
        ? Duration.ofMillis(Long.parseLong(text.replace("ms", "")))
        : Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1fs", time.toMillis() / 1000.0);
  }
}

package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The pending and delivered alerts of one recipient. Every node has a copy. Copies can be merged
 * repeatedly and in any order, so a new sender continues where the previous one stopped.
 *
 * @param pending the undelivered alerts, oldest first
 * @param done for each source, the latest alert that was delivered or dropped; all earlier ones are
 *     finished too
 * @param told the last state that was reported for each problem
 * @param dropped the number of alerts whose delivery was abandoned
 */
public record Mailbox(
    List<Alert> pending, SortedMap<String, Mark> done, SortedMap<String, Said> told, long dropped) {
  public static final Mailbox EMPTY = new Mailbox(List.of(), new TreeMap<>(), new TreeMap<>(), 0);

  /** Of pending alerts; and of sources and problems that are remembered. */
  public static final int MOST = 500;

  /** How far the clock of a witness may be ahead. */
  private static final Duration SKEW = Duration.ofDays(1);

  private static final Comparator<Alert> OLDEST_FIRST =
      Comparator.comparing(Alert::at)
          .thenComparing(alert -> alert.id().source())
          .thenComparingLong(alert -> alert.id().number());

  public Mailbox {
    pending = List.copyOf(pending);
    done = FixedMap.copyOf(done);
    told = FixedMap.copyOf(told);
  }

  /** How far a source is done, and when that alert was found. */
  public record Mark(long number, Instant at) {
    private Mark later(Mark other) {
      return other.number > number ? other : this;
    }
  }

  /** The {@code count}th word about a problem: the clocks of nodes do not tell which is later. */
  public record Said(long count, Alert alert) {
    private Said later(Said other) {
      int order =
          other.count == count
              ? OLDEST_FIRST.compare(other.alert, alert)
              : Long.compare(other.count, count);
      return order > 0 ? other : this;
    }
  }

  /** With these to be told as well, unless they were already. */
  public Mailbox with(List<Alert> alerts) {
    List<Alert> all = undone(Stream.concat(pending.stream(), alerts.stream()), done);
    return new Mailbox(fitting(all), done, told, dropped + Math.max(0, all.size() - MOST));
  }

  /** With the last word about a problem, which is to be told. */
  public Mailbox saying(Alert alert) {
    SortedMap<String, Said> all = new TreeMap<>(told);
    all.merge(alert.about(), new Said(1, alert), (last, _) -> new Said(last.count + 1, alert));
    return new Mailbox(pending, done, remembered(all), dropped).with(List.of(alert));
  }

  /** Problems that were told and are not over. */
  public List<Alert> open() {
    return told.values().stream().map(Said::alert).filter(alert -> !alert.over()).toList();
  }

  /** Without those of them that are here. */
  public Mailbox delivered(Collection<Alert> alerts) {
    return without(alerts::contains, 0);
  }

  /** Without those, which will never be delivered. */
  public Mailbox givenUp(Predicate<Alert> which) {
    return without(which, pending.stream().filter(which).count());
  }

  private Mailbox without(Predicate<Alert> which, long lost) {
    SortedMap<String, Mark> marks = new TreeMap<>(done);
    pending.stream()
        .filter(which)
        .forEach(a -> marks.merge(a.id().source(), new Mark(a.id().number(), a.at()), Mark::later));
    return new Mailbox(
        undone(pending.stream(), marks),
        newest(marks, Comparator.comparing(Mark::at)),
        told,
        dropped + lost);
  }

  /** What this one and the other know together. */
  public Mailbox merged(Mailbox other) {
    SortedMap<String, Mark> marks = new TreeMap<>(done);
    other.done.forEach((source, mark) -> marks.merge(source, mark, Mark::later));
    SortedMap<String, Said> words = new TreeMap<>(told);
    other.told.forEach((about, said) -> words.merge(about, said, Said::later));
    return new Mailbox(
        fitting(undone(Stream.concat(pending.stream(), other.pending.stream()), marks)),
        newest(marks, Comparator.comparing(Mark::at)),
        remembered(words),
        Math.max(dropped, other.dropped));
  }

  /**
   * What of it a witness is believed, which may be stolen: the problems that it found itself. They
   * have no details, which would become variables of an agent, and times that can be reckoned with.
   */
  public Mailbox ofWitness(NodeName witness, Instant now) {
    Predicate<String> own = source -> source.startsWith(witness + " ");
    Predicate<Instant> possible = at -> at.isAfter(Instant.EPOCH) && at.isBefore(now.plus(SKEW));
    Predicate<Alert> found =
        alert ->
            own.test(alert.id().source())
                && alert.ofProblem()
                && !alert.over()
                && alert.details().isEmpty()
                && possible.test(alert.at())
                && possible.test(alert.since());
    SortedMap<String, Mark> marks = new TreeMap<>(done);
    marks
        .entrySet()
        .removeIf(mark -> !own.test(mark.getKey()) || !possible.test(mark.getValue().at));
    SortedMap<String, Said> words = new TreeMap<>(told);
    words.values().removeIf(said -> !found.test(said.alert));
    return new Mailbox(pending.stream().filter(found).toList(), marks, words, 0);
  }

  private static List<Alert> undone(Stream<Alert> alerts, SortedMap<String, Mark> marks) {
    Set<Alert.Serial> seen = new HashSet<>();
    return alerts
        .filter(alert -> seen.add(alert.id()))
        .filter(alert -> {
          Mark mark = marks.get(alert.id().source());
          return mark == null || alert.id().number() > mark.number();
        })
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /** Of too many the least serious go, the oldest first. */
  private static List<Alert> fitting(List<Alert> alerts) {
    return alerts.stream()
        .sorted(Comparator.comparing(Alert::kind).thenComparing(OLDEST_FIRST.reversed()))
        .limit(MOST)
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /** What is over is remembered, too: a node that was away still holds it for open. */
  private static SortedMap<String, Said> remembered(SortedMap<String, Said> words) {
    return newest(
        words,
        Comparator.comparing((Said said) -> !said.alert.over())
            .thenComparing(Said::alert, OLDEST_FIRST));
  }

  private static <T> SortedMap<String, T> newest(SortedMap<String, T> all, Comparator<T> order) {
    SortedMap<String, T> kept = new TreeMap<>();
    all.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(order.reversed()))
        .limit(MOST)
        .forEach(entry -> kept.put(entry.getKey(), entry.getValue()));
    return kept;
  }
}

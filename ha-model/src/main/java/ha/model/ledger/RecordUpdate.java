package ha.model.ledger;

import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.detection.Experience;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.ClusterRecord.TimeoutFact;
import ha.model.outage.OutageLog;
import ha.model.snapshot.Standing;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Applies one log entry to the cluster state. */
final class RecordUpdate {
  private static final int FENCES_KEPT = 200;
  private static final int FINISHED_JOBS_KEPT = 30;

  /** A long job is the oldest one when it ends, and a command still has to read its result. */
  private static final Duration RESULT_KEPT = Duration.ofMinutes(10);

  /** The total length limit of all revisions. Memory is small, and a snapshot is one message. */
  private static final long REVISIONS_LENGTH = 2L << 20;

  /** The state before the entry. */
  private final ClusterRecord former;

  private Term term;
  private Optional<NodeName> leader;
  private SortedMap<NodeName, Incarnation> members;
  private SortedMap<NodeName, NodeFact> nodes;
  private List<Revision> revisions;
  private SortedMap<NodeName, SortedMap<String, String>> attributes;
  private List<FailureFact> failures;
  private List<TimeoutFact> timeouts;
  private List<OverrideFact> overrides;
  private List<FenceFact> fences;
  private List<LedgerEntry.NodeLost> losses;
  private Optional<Experience> experience;
  private List<Removal> removals;
  private List<Job> jobs;
  private List<ManagedVolume> volumes;
  private List<VmRecord> vms;
  private List<LibraryImage> images;

  RecordUpdate(ClusterRecord before) {
    former = before;
    term = before.term();
    leader = before.leader();
    members = before.members();
    nodes = before.nodes();
    revisions = before.revisions();
    attributes = before.attributes();
    failures = before.failures();
    timeouts = before.timeouts();
    overrides = before.overrides();
    fences = before.fences();
    losses = before.losses();
    experience = before.experience();
    removals = before.removals();
    jobs = before.jobs();
    volumes = before.volumes();
    vms = before.vms();
    images = before.images();
  }

  ClusterRecord apply(Position at, LedgerEntry entry) {
    switch (entry) {
      case LedgerEntry.TermBegan e -> termBegan(e);
      case LedgerEntry.DefinitionsApplied e -> definitionsApplied(e);
      case LedgerEntry.NodeLeft e -> nodeIs(e.node(), e.incarnation(), Standing.LEFT, e.at(), "");
      case LedgerEntry.NodeKeeps e ->
          ifSameIncarnation(
              e.node(), e.incarnation(), fact -> fact.keeping(e.resources(), e.secondaries()));
      case LedgerEntry.SurvivorRecorded _, LedgerEntry.TieBreakerChanged _ -> {}
      case LedgerEntry.NodeWatched e ->
          ifSameIncarnation(e.node(), e.incarnation(), fact -> fact.watched(e.resetWithin()));
      case LedgerEntry.NodeLost e -> nodeLost(e);
      case LedgerEntry.FenceOrdered e -> fenceOrdered(e);
      case LedgerEntry.FenceConfirmed e -> fenceConfirmed(e);
      case LedgerEntry.FenceFailed e -> fenceFailed(e);
      case LedgerEntry.AttributeChanged e -> attributeChanged(e);
      case LedgerEntry.OperationFailed e -> operationFailed(e);
      case LedgerEntry.FailureCausedFence e -> failureCausedFence(e);
      case LedgerEntry.MonitorTimedOut e -> monitorTimedOut(e);
      case LedgerEntry.FailuresCleared e -> failuresCleared(e);
      case LedgerEntry.OverrideSet e -> overrideSet(e);
      case LedgerEntry.OverrideLifted e ->
          overrides = without(overrides, o -> e.lifts(o.override()));
      case LedgerEntry.DetectionReviewed e -> experience = Optional.of(e.experience());
      case LedgerEntry.JobChanged e -> jobChanged(e.job(), e.at());
      case LedgerEntry.VolumeChanged e -> volumeChanged(e);
      case LedgerEntry.VmChanged e -> vmChanged(e);
      case LedgerEntry.ImageChanged e -> images = e.applyTo(images);
      case LedgerEntry.BackupChanged _,
          LedgerEntry.RepositoryChanged _,
          LedgerEntry.VmOperationChanged _,
          LedgerEntry.VmOperationEnded _,
          LedgerEntry.FormatRaised _,
          LedgerEntry.ConsoleChanged _,
          LedgerEntry.Noted _,
          LedgerEntry.ServicesChanged _ -> {
        // These entries change only the fields that result() computes.
      }
    }
    return result(at, entry);
  }

  private ClusterRecord result(Position at, LedgerEntry entry) {
    EntryEvents events = new EntryEvents(former, at, entry);
    Optional<OutageLog> outages = EntryOutages.after(former, entry, events);
    boolean legacy =
        entry instanceof LedgerEntry.FormatRaised raised
            ? raised.format() < OutageLog.FORMAT
            : wasLegacy();
    return new ClusterRecord(
        at,
        term,
        leader,
        members,
        nodes,
        revisions,
        attributes,
        failures,
        timeouts,
        overrides,
        fences,
        historyWith(legacy ? events.inLegacyWording() : events.all()),
        experience,
        removals,
        losses,
        outages,
        Optional.of(legacy),
        Optional.of(former.consoleAccess().after(entry)).filter(c -> !c.equals(ConsoleAccess.NONE)),
        jobs,
        volumes,
        EntryOperations.after(former, entry),
        vms,
        images,
        entry instanceof LedgerEntry.BackupChanged e
            ? e.applyTo(former.backups())
            : former.backups(),
        entry instanceof LedgerEntry.RepositoryChanged e
            ? Optional.of(e.status())
            : former.repository(),
        former.vmPlacementSince().or(() -> placementBegins(entry)));
  }

  private Optional<Long> placementBegins(LedgerEntry entry) {
    return entry instanceof LedgerEntry.FormatRaised e && e.format() >= PlacementMode.FORMAT
        ? Optional.of(former.revision().map(Revision::number).orElse(0L))
        : Optional.empty();
  }

  private void jobChanged(Job job, Instant at) {
    List<Job> all = new ArrayList<>(replaced(jobs, other -> other.id() == job.id(), job));
    all.sort(Comparator.comparingLong(Job::id));
    List<Job> finished =
        all.stream().filter(other -> !other.state().isActive() && other.id() != job.id()).toList();
    if (finished.size() >= FINISHED_JOBS_KEPT) {
      // Without its failed job, the leader would try to apply a VM's settings again.
      finished.stream()
          .filter(old ->
              !old.leftVmUnchanged()
                  || finished.size() >= 10 * FINISHED_JOBS_KEPT
                  || all.stream()
                      .anyMatch(later ->
                          later.id() > old.id()
                              && later.plan().detail().isEmpty()
                              && later.plan().vmName().equals(old.plan().vmName())))
          // The next ID follows the last one.
          .filter(old -> old.id() != all.getLast().id())
          .min(
              Comparator.comparing((Job old) ->
                      Duration.between(old.changed(), at).abs().compareTo(RESULT_KEPT) < 0)
                  .thenComparingLong(Job::id))
          .ifPresent(all::remove);
    }
    jobs = all;
  }

  private void vmChanged(LedgerEntry.VmChanged e) {
    vms =
        Stream.concat(without(vms, vm -> vm.name().equals(e.name())).stream(), e.vm().stream())
            .toList();
  }

  private void volumeChanged(LedgerEntry.VolumeChanged e) {
    if (e.volume().isEmpty()) {
      overrides =
          without(
              overrides,
              o ->
                  o.override() instanceof OperatorOverride.ReplicaBehind mark
                      && mark.resource().equals(e.name()));
    }
    volumes =
        Stream.concat(
                without(volumes, volume -> volume.name().equals(e.name())).stream(),
                e.volume().stream())
            .sorted(Comparator.comparing(ManagedVolume::name))
            .toList();
  }

  private boolean wasLegacy() {
    return former.legacyHistory().orElse(true);
  }

  private List<HistoryEvent> historyWith(List<HistoryEvent> events) {
    if (events.isEmpty()) {
      return former.history();
    }
    List<HistoryEvent> all = new ArrayList<>(former.history());
    all.addAll(EntryLimits.FIELDS.clamp(events));
    return all.subList(Math.max(0, all.size() - ClusterRecord.HISTORY_KEPT), all.size());
  }

  private void nodeLost(LedgerEntry.NodeLost e) {
    nodeIs(e.node(), e.incarnation(), Standing.LOST, e.at(), e.how());
    ifSameIncarnation(
        e.node(), e.incarnation(), fact -> fact.keeping(fact.keeps(), e.secondaries()));
    losses = appended(losses, e, FENCES_KEPT);
  }

  private void termBegan(LedgerEntry.TermBegan e) {
    if (e.term().wasOrderedAfter(term)) {
      // A leader with forced quorum may not know that a new node has already joined the others.
      nodes = new TreeMap<>(nodes);
      nodes.values().removeIf(NodeFact::isNewcomer);
    }
    term = e.term();
    leader = Optional.of(e.leader());
    members = e.members();
    if (OperatorOverride.ClusterShutdown.in(former).filter(one -> one.endsWith(e)).isPresent()) {
      overrides = without(overrides, o -> o.override() instanceof OperatorOverride.ClusterShutdown);
    }
    members.forEach((node, incarnation) -> {
      NodeFact known = known(node);
      boolean same = known.standing() == Standing.MEMBER && known.incarnation().equals(incarnation);
      if (!same) {
        nodes = with(nodes, node, new NodeFact(incarnation, Standing.MEMBER, e.at(), ""));
        keepLasting(node);
      }
    });
  }

  private NodeFact known(NodeName node) {
    return nodes.getOrDefault(node, NodeFact.UNSEEN);
  }

  private void keepLasting(NodeName node) {
    SortedMap<String, String> all = attributes.get(node);
    if (all == null) {
      return;
    }
    SortedMap<String, String> lasting = LastingAttributes.of(all);
    TreeMap<NodeName, SortedMap<String, String>> kept = new TreeMap<>(attributes);
    if (lasting.isEmpty()) {
      kept.remove(node);
    } else {
      kept.put(node, FixedMap.copyOf(lasting));
    }
    attributes = kept;
  }

  private void definitionsApplied(LedgerEntry.DefinitionsApplied e) {
    long number = revisions.isEmpty() ? 1 : revisions.getLast().number() + 1;
    Optional<Boolean> newDefaults =
        e.newDefaults().or(() -> former.revision().flatMap(Revision::newDefaults));
    Revision next = new Revision(number, e.at(), e.yaml(), e.author(), e.reason(), newDefaults);
    revisions = shortened(appended(revisions, next, ClusterRecord.REVISIONS_KEPT));
    removals = e.removals();
    for (Removal removal : removals) {
      failures =
          without(
              failures,
              f ->
                  f.fenced().isPresent()
                      && removal.removed().contains(new ResourceId(f.resource().base())));
    }
  }

  /** Drops the oldest revisions until the total length fits. Always keeps the latest two. */
  private static List<Revision> shortened(List<Revision> all) {
    long length = all.stream().mapToLong(revision -> revision.yaml().length()).sum();
    int gone = 0;
    while (length > REVISIONS_LENGTH && gone < all.size() - 2) {
      length -= all.get(gone).yaml().length();
      gone++;
    }
    return all.subList(gone, all.size());
  }

  /** Sets a node's state. Ignores a late entry about an earlier incarnation. */
  private void nodeIs(
      NodeName node, Incarnation incarnation, Standing standing, Instant at, String detail) {
    NodeFact known = known(node);
    if (known.incarnation().newerThan(incarnation)) {
      return;
    }
    boolean sameIncarnation = known.incarnation().equals(incarnation);
    NodeFact fact = new NodeFact(incarnation, standing, at, detail);
    if (sameIncarnation) {
      fact = fact.watched(known.resetWithin());
    }
    if (sameIncarnation && standing == Standing.LEFT) {
      fact = fact.keeping(known.keeps(), known.secondaries());
    }
    nodes = with(nodes, node, fact);
    keepLasting(node);
    if (standing != Standing.LOST) {
      failures = without(failures, f -> f.node().equals(node) && f.fenced().isEmpty());
      timeouts = without(timeouts, t -> t.node().equals(node));
    }
  }

  /** Updates a node's facts only if the incarnation is the recorded one. */
  private void ifSameIncarnation(
      NodeName node, Incarnation incarnation, UnaryOperator<NodeFact> said) {
    NodeFact known = known(node);
    if (known.incarnation().equals(incarnation)) {
      nodes = with(nodes, node, said.apply(known));
    }
  }

  private void fenceOrdered(LedgerEntry.FenceOrdered e) {
    fenceIs(ordered(e.node(), e.incarnation(), e.at(), e.reason()));
  }

  private void fenceConfirmed(LedgerEntry.FenceConfirmed e) {
    nodeIs(e.node(), e.incarnation(), Standing.FENCED, e.at(), e.how());
    FenceFact before = openFence(e.node(), e.incarnation(), e.at(), e.how());
    String by = e.device().isEmpty() ? e.author() : e.device();
    fenceTried(before, FenceFact.State.CONFIRMED, e.at(), by, e.how(), e.poweredOff());
  }

  private void fenceFailed(LedgerEntry.FenceFailed e) {
    FenceFact before = openFence(e.node(), e.incarnation(), e.at(), e.cause());
    fenceTried(before, FenceFact.State.FAILED, e.at(), e.device(), e.cause(), Optional.empty());
  }

  private FenceFact ordered(NodeName node, Incarnation incarnation, Instant at, String reason) {
    Optional<String> requestedBy =
        former.fenceRequest(node, incarnation).filter(_ -> !wasLegacy()).map(OverrideFact::author);
    return new FenceFact(
        node,
        incarnation,
        reason,
        at,
        FenceFact.State.ORDERED,
        at,
        "",
        "",
        0,
        requestedBy,
        Optional.empty());
  }

  private FenceFact openFence(NodeName node, Incarnation incarnation, Instant at, String reason) {
    return fences.reversed().stream()
        .filter(f -> f.isFor(node, incarnation) && f.state() != FenceFact.State.CONFIRMED)
        .findFirst()
        .orElseGet(() -> ordered(node, incarnation, at, reason));
  }

  /** Records another attempt of a fence in progress. */
  private void fenceTried(
      FenceFact before,
      FenceFact.State state,
      Instant at,
      String by,
      String how,
      Optional<Boolean> poweredOff) {
    fences =
        without(
            fences,
            f ->
                f.isFor(before.node(), before.incarnation())
                    && f.orderedAt().equals(before.orderedAt())
                    && f.state() != FenceFact.State.CONFIRMED);
    fenceIs(
        new FenceFact(
            before.node(),
            before.incarnation(),
            before.reason(),
            before.orderedAt(),
            state,
            at,
            by,
            how,
            before.attempts() + 1,
            before.requestedBy(),
            poweredOff));
  }

  private void fenceIs(FenceFact fact) {
    fences = appended(fences, fact, FENCES_KEPT);
  }

  private void attributeChanged(LedgerEntry.AttributeChanged e) {
    TreeMap<String, String> values =
        new TreeMap<>(attributes.getOrDefault(e.node(), new TreeMap<>()));
    e.value()
        .ifPresentOrElse(v -> values.put(e.attribute(), v), () -> values.remove(e.attribute()));
    attributes = with(attributes, e.node(), FixedMap.copyOf(values));
  }

  private void operationFailed(LedgerEntry.OperationFailed e) {
    Predicate<FailureFact> same = f -> f.isOf(e.resource(), e.node(), e.operation(), e.interval());
    Optional<FailureFact> known = failures.stream().filter(same).findFirst();
    Score before = known.map(FailureFact::count).orElse(Score.ZERO);
    Optional<Incarnation> fenced = known.flatMap(FailureFact::fenced);
    Score one = e.fatal() ? Score.INFINITY : new Score(1);
    FailureFact fact =
        new FailureFact(
            e.resource(),
            e.node(),
            e.operation(),
            e.interval(),
            before.plus(one),
            e.at(),
            e.exitCode(),
            e.exitReason(),
            e.retryAt().filter(_ -> fenced.isEmpty()),
            e.streak(),
            fenced);
    failures = replaced(failures, same, fact);
  }

  private void failureCausedFence(LedgerEntry.FailureCausedFence e) {
    Predicate<FailureFact> same = f -> f.isOf(e.resource(), e.node(), e.operation(), e.interval());
    FailureFact fact =
        new FailureFact(
            e.resource(),
            e.node(),
            e.operation(),
            e.interval(),
            Score.INFINITY,
            e.at(),
            e.exitCode(),
            e.exitReason(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(e.incarnation()));
    failures = replaced(failures, same, fact);
  }

  private void monitorTimedOut(LedgerEntry.MonitorTimedOut e) {
    Predicate<TimeoutFact> same =
        t -> t.resource().equals(e.resource()) && t.node().equals(e.node());
    int before = timeouts.stream().filter(same).mapToInt(TimeoutFact::count).sum();
    TimeoutFact fact = new TimeoutFact(e.resource(), e.node(), before + 1, e.at(), e.reason());
    timeouts = replaced(timeouts, same, fact);
  }

  private void failuresCleared(LedgerEntry.FailuresCleared e) {
    failures =
        without(
            failures,
            f -> e.concerns(f.resource(), f.node()) && (f.fenced().isEmpty() || !e.automatic()));
    timeouts = without(timeouts, t -> e.concerns(t.resource(), t.node()));
  }

  private void overrideSet(LedgerEntry.OverrideSet e) {
    // A renewed mark keeps its first time and reason: writes are missing since then.
    OverrideFact fact =
        former
            .override(e.override().key())
            .filter(old -> old.override() instanceof OperatorOverride.ReplicaBehind)
            .map(old -> new OverrideFact(e.override(), old.since(), old.author(), old.reason()))
            .orElseGet(
                () -> new OverrideFact(e.override(), e.at(), e.author(), e.reason(), e.job()));
    overrides = replaced(overrides, o -> o.override().key().equals(e.override().key()), fact);
  }

  private static <K, V> SortedMap<K, V> with(SortedMap<K, V> map, K key, V value) {
    TreeMap<K, V> all = new TreeMap<>(map);
    all.put(key, value);
    return all;
  }

  private static <T> List<T> appended(List<T> list, T item, int keep) {
    List<T> all = new ArrayList<>(list);
    all.add(item);
    return all.size() > keep ? List.copyOf(all.subList(all.size() - keep, all.size())) : all;
  }

  /** Removes the elements that match {@code former}, and appends {@code item}. */
  private static <T> List<T> replaced(List<T> list, Predicate<T> former, T item) {
    return appended(without(list, former), item, Integer.MAX_VALUE);
  }

  private static <T> List<T> without(List<T> list, Predicate<T> gone) {
    return list.stream().filter(gone.negate()).toList();
  }
}

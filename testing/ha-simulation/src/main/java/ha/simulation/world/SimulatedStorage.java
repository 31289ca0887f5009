package ha.simulation.world;

import ha.api.job.JobMessages.StepOutcome;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Tracks the job steps that each host has executed. It checks the order that makes a crash
 * harmless: a step never starts before the previous one is done everywhere, nor after a later one.
 */
public final class SimulatedStorage {

  private final Dice dice = new Dice(1);
  private final Map<Job.StepId, Set<NodeName>> done = new HashMap<>();
  private final Map<Long, Integer> furthest = new HashMap<>();
  private final Map<SimulatedDaemon, Job> running = new LinkedHashMap<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<JobAction, Duration> durations = new HashMap<>();
  private final Set<JobAction> finished = new TreeSet<>();
  private final Set<NodeName> diskless = new TreeSet<>();
  private final SimulatedSnapshots snapshots = new SimulatedSnapshots();
  private final SimulatedRepository repository = new SimulatedRepository();
  private BiConsumer<Job, Duration> onBegin = (_, _) -> {};
  private Predicate<Job> fails = _ -> false;
  boolean acceptsScheduledJobs = true;

  /** For a test that must start each job itself. */
  public void refuseScheduledJobs() {
    acceptsScheduledJobs = false;
  }

  public void acceptScheduledJobs() {
    acceptsScheduledJobs = true;
  }

  /** {@code listener} gets each step that starts on any machine, and how long it will take. */
  public void onBegin(BiConsumer<Job, Duration> listener) {
    onBegin = listener;
  }

  public void failWhen(Predicate<Job> condition) {
    fails = condition;
  }

  public SimulatedSnapshots snapshots() {
    return snapshots;
  }

  /** Gives each step with this action a fixed duration. */
  public void prolong(JobAction action, Duration time) {
    durations.put(action, time);
  }

  public boolean runs(Machine machine, JobAction action) {
    return machine
        .daemon()
        .map(running::get)
        .filter(job -> job.step().orElseThrow().action() == action)
        .isPresent();
  }

  /** True if the latest step with this action has ended successfully. */
  public boolean hasFinished(JobAction action) {
    return finished.contains(action);
  }

  public SimulatedRepository repository() {
    return repository;
  }

  public void loseDisk(NodeName node) {
    diskless.add(node);
  }

  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Whether the step is done on all its nodes, or on as many as are necessary. */
  public boolean isDone(Job job, JobState state, int position) {
    JobStep step =
        (state == JobState.RUNNING ? job.plan().steps() : job.plan().rollback()).get(position);
    Set<NodeName> nodes = done.getOrDefault(new Job.StepId(job.id(), state, position), Set.of());
    if (step.action().skipsOfflineNode()) {
      return true;
    }
    return step.action().needsOneNode() ? !nodes.isEmpty() : nodes.containsAll(step.nodes());
  }

  /** The attribute that the DRBD agent would set. */
  String replicaState(NodeName node, String volume, boolean primary) {
    String disk = diskless.contains(node) ? "Diskless" : "UpToDate";
    return "resource=%s role=%s disk=%s peer=peer,Connected,%s,UpToDate"
        .formatted(
            volume, primary ? "Primary" : "Secondary", disk, primary ? "Secondary" : "Primary");
  }

  Duration begin(SimulatedDaemon daemon, Job job) {
    String what = job.step().orElseThrow().action() + " on " + daemon.machine();
    daemon.machine().note("job " + job.id() + ": " + what);
    int rank = rank(job);
    boolean harmless = job.step().orElseThrow().action().needsOneNode();
    if (furthest.merge(job.id(), rank, Math::max) > rank && !harmless) {
      violations.add(what + " starts after a later step");
    }
    if (IntStream.range(0, job.position())
        .anyMatch(earlier -> !isDone(job, job.state(), earlier))) {
      violations.add(what + " starts before an earlier step is done");
    }
    running.keySet().removeIf(SimulatedDaemon::isDead);
    if (running.values().stream()
        .anyMatch(other ->
            other.id() == job.id()
                && rank(other) != rank
                && !other.step().orElseThrow().action().needsOneNode())) {
      violations.add(what + " starts while another step is running");
    }
    running.put(daemon, job);
    snapshots.begin(daemon, job);
    finished.remove(job.step().orElseThrow().action());
    Duration time =
        durations.getOrDefault(job.step().orElseThrow().action(), dice.millis(200, 4000));
    onBegin.accept(job, time);
    return time;
  }

  void ended(SimulatedDaemon daemon) {
    running.remove(daemon);
  }

  StepOutcome finish(SimulatedDaemon daemon, Job job) {
    if (fails.test(job)) {
      return new StepOutcome.StepFailed("simulated failure");
    }
    StepOutcome outcome =
        repository
            .finish(daemon.machine().name(), job, snapshots)
            .orElseGet(() -> snapshots.finish(daemon, job));
    if (outcome instanceof StepOutcome.StepFailed) {
      return outcome;
    }
    finished.add(job.step().orElseThrow().action());
    done.computeIfAbsent(job.stepId(), _ -> new TreeSet<>()).add(daemon.machine().name());
    if (job.step().orElseThrow().action() == JobAction.ATTACH) {
      diskless.remove(daemon.machine().name());
    }
    return outcome;
  }

  private static int rank(Job job) {
    return job.position() + (job.state() == JobState.ROLLING_BACK ? job.plan().steps().size() : 0);
  }
}

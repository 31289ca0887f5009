package ha.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.NodeAttributes;
import ha.api.Refusal;
import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.State;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.jobs.runtime.NodeSteps;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The leader of a two-node cluster, as far as jobs depend on it. Every entry is committed at once.
 */
public final class TestLeader {
  /** Each step of a job needs the configuration, and parsing it would dominate a test's time. */
  private static final Map<String, Definitions> PARSED = new ConcurrentHashMap<>();

  public static final NodeName ALICE = new NodeName("alice");
  public static final NodeName BOB = new NodeName("bob");
  public static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [192.168.9.1], fence: [alice-bmc]}
        bob: {links: [192.168.9.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
      resources:
        # Must survive every edit.
        other: {agent: dummy}
      """;

  public final JobTypes types;
  public final Set<NodeName> members = new TreeSet<>(List.of(ALICE, BOB));
  public final Set<NodeName> inMaintenance = new TreeSet<>();
  public final Map<List<Object>, ResourceStatus.State> states = new HashMap<>();
  public final List<MovePlanner.ClusterFault> faults = new ArrayList<>();
  public final SequencedMap<ResourceId, NodeName> balancing = new LinkedHashMap<>();
  public boolean evacuating;
  public Instant now = Instant.parse("2026-01-01T00:00:00Z");
  public int format = Integer.MAX_VALUE;
  public String author = "root@alice";
  public final Set<NodeName> lost = new TreeSet<>();
  public ClusterRecord record = ClusterRecord.EMPTY;

  public TestLeader(JobTypes types) {
    this.types = types;
    configure(YAML);
  }

  public void configure(String yaml) {
    commit(List.of(new LedgerEntry.DefinitionsApplied(now, yaml, "root@alice", "")));
  }

  public void commit(List<LedgerEntry> entries) {
    // Through JSON, as on the way to the other nodes.
    entries.forEach(entry ->
        record = record.apply(record.position(), Json.read(Json.text(entry), LedgerEntry.class)));
    now = now.plusSeconds(1);
  }

  public String yaml() {
    return record.revision().orElseThrow().yaml();
  }

  public void setAttribute(NodeName node, String name, Optional<String> value) {
    commit(List.of(new LedgerEntry.AttributeChanged(now, node, name, value, "agent")));
  }

  /** Every member's report is current. Those of the other nodes have been dropped. */
  public SortedMap<String, ReplicaSet> replicas() {
    SortedMap<String, ReplicaSet> all = ReplicaSet.all(new NodeAttributes(record.attributes()));
    all.replaceAll((name, _) -> ReplicaSet.lastReported(record, new ResourceId(name), members));
    all.values().removeIf(ReplicaSet.EMPTY::equals);
    return all;
  }

  public JobContext context() {
    Set<NodeName> off = new TreeSet<>(List.of(ALICE, BOB));
    off.removeAll(members);
    off.removeAll(lost);
    return new JobContext(
        now,
        record
            .revision()
            .orElseThrow()
            .withItsDefaults(
                PARSED.computeIfAbsent(
                    yaml(), text -> YamlReader.definitionsIn("cluster.yaml", text).orElseThrow())),
        record,
        members,
        inMaintenance,
        off,
        true,
        (resource, node) ->
            states.getOrDefault(List.of(resource, node), ResourceStatus.State.STOPPED),
        replicas(),
        (yaml, author, reason) -> {
          ReadResult read = new YamlReader(CronValidator.SHAPE_ONLY).read("cluster.yaml", yaml);
          assertThat(read.findings())
              .as(yaml)
              .noneMatch(f ->
                  f.severity() == Finding.Severity.ERROR
                      || f.code()
                          .equals(Optional.of(FindingCode.CONFIG_MISSING_DEPENDENCY.code())));
          return List.of(new LedgerEntry.DefinitionsApplied(now, yaml, author, reason));
        },
        format,
        types,
        new NoMoves());
  }

  private final class NoMoves implements MovePlanner {
    @Override
    public List<MovePlanner.ClusterFault> faults() {
      return faults;
    }

    @Override
    public boolean isEvacuating() {
      return evacuating;
    }

    @Override
    public SequencedMap<ResourceId, NodeName> balance(BalanceGoal goal) {
      SequencedMap<ResourceId, NodeName> allowed = new LinkedHashMap<>(balancing);
      allowed
          .entrySet()
          .removeIf(move ->
              !goal.servers().contains(move.getValue())
                  || !goal.allows().test(move.getKey(), move.getValue()));
      return allowed;
    }

    @Override
    public void requireSpare(NodeName node) {}

    @Override
    public NodeDeparture departure(NodeName node) {
      return new NodeDeparture(Map.of(), List.of());
    }

    @Override
    public Map<ResourceId, NodeName> checked(Map<ResourceId, NodeName> targets) {
      return targets;
    }
  }

  public JobAnswer submit(VolumeRequest request, boolean dryRun, List<HostInventory> hosts)
      throws Refusal {
    JobSubmission submission =
        new JobSubmission(new JobRequest(request, dryRun, ""), hosts, new TreeMap<>());
    JobDecision<JobAnswer> decision =
        new JobDraft(context(), Json.read(Json.text(submission), JobSubmission.class), author)
            .decide((_, after) -> after);
    commit(decision.entries());
    return decision.answer();
  }

  public Job job() {
    return record.jobs().getLast();
  }

  public StepVerdict report(Job.StepId step, NodeName from, StepOutcome outcome) {
    var decision = new JobLeader(context()).report(new StepReport(step, outcome), from);
    commit(decision.entries());
    return decision.answer().verdict();
  }

  public void cancel(boolean force) throws Refusal {
    commit(new JobLeader(context()).cancel(new JobCancel(job().id(), force), "root@bob").entries());
  }

  /** Records what an agent reports, and derives the states of the replicas from it. */
  public synchronized void agentReports(NodeName node, String name, Optional<String> value) {
    setAttribute(node, name, value);
    for (ManagedVolume volume : record.volumes()) {
      Optional<State> state =
          Replica.of(record.attributes(), volume.name(), node)
              .map(replica -> replica.isPrimary() ? State.PROMOTED : State.UNPROMOTED);
      states.put(List.of(volume.name(), node), state.orElse(State.STOPPED));
    }
  }

  public StepOutcome runStep(NodeName node, Job job, Object... services) {
    return new NodeSteps(types, node, NodeServices.of(services)).run(job, _ -> {});
  }
}

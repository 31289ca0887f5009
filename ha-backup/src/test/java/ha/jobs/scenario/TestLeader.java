package ha.jobs.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AttributeSink;
import ha.api.Refusal;
import ha.api.Replica;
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
import ha.backup.BackupJobs;
import ha.backup.SnapshotReserve;
import ha.backup.restore.RestoreJobs;
import ha.jobs.JobContext;
import ha.jobs.JobDecision;
import ha.jobs.JobDraft;
import ha.jobs.JobLeader;
import ha.jobs.JobTypes;
import ha.jobs.MovePlanner;
import ha.jobs.NodeServices;
import ha.jobs.runtime.NodeSteps;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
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
import ha.storage.plan.VolumeJobs;
import ha.storage.plan.VolumeRequests;
import ha.vm.copy.CloneJobs;
import ha.vm.copy.RenameJobs;
import ha.vm.drill.DrillJobs;
import ha.vm.export.ExportJobs;
import ha.vm.image.ImageJobs;
import ha.vm.plan.VmJobTypes;
import ha.vm.reboot.PatchJobs;
import ha.vm.snapshot.SnapshotJobs;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leader of a two-node cluster, as far as jobs depend on it. Every entry is committed at once.
 */
final class TestLeader {
  static final JobTypes TYPES =
      new JobTypes(
          List.of(
              VolumeJobs.TYPES,
              VmJobTypes.TYPES,
              ImageJobs.TYPES,
              SnapshotJobs.TYPES,
              PatchJobs.TYPES,
              DrillJobs.TYPES,
              ExportJobs.TYPES,
              CloneJobs.TYPES,
              RenameJobs.TYPES,
              BackupJobs.TYPES,
              RestoreJobs.TYPES),
          List.of(SnapshotReserve::protect, VolumeRequests::warnOfSingleReplica));

  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final String YAML =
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

  final Set<NodeName> members = new TreeSet<>(List.of(ALICE, BOB));
  final Set<NodeName> inMaintenance = new TreeSet<>();
  final Map<List<Object>, ResourceStatus.State> states = new HashMap<>();
  Instant now = Instant.parse("2026-01-01T00:00:00Z");
  boolean upgraded = true;
  boolean typedVms = true;
  boolean singleReplicas;
  boolean newestFormat;
  String author = "root@alice";
  final Set<NodeName> lost = new TreeSet<>();
  ClusterRecord record = ClusterRecord.EMPTY;

  TestLeader() {
    configure(YAML);
  }

  void configure(String yaml) {
    commit(List.of(new LedgerEntry.DefinitionsApplied(now, yaml, "root@alice", "")));
  }

  void commit(List<LedgerEntry> entries) {
    // Through JSON, as on the way to the other nodes.
    entries.forEach(entry ->
        record = record.apply(record.position(), Json.read(Json.text(entry), LedgerEntry.class)));
    now = now.plusSeconds(1);
  }

  String yaml() {
    return record.revision().orElseThrow().yaml();
  }

  void setAttribute(NodeName node, String name, Optional<String> value) {
    commit(List.of(new LedgerEntry.AttributeChanged(now, node, name, value, "agent")));
  }

  JobContext context() {
    Set<NodeName> off = new TreeSet<>(List.of(ALICE, BOB));
    off.removeAll(members);
    off.removeAll(lost);
    return new JobContext(
        now,
        YamlReader.definitionsIn("cluster.yaml", yaml()).orElseThrow(),
        record,
        members,
        inMaintenance,
        off,
        true,
        (resource, node) ->
            states.getOrDefault(List.of(resource, node), ResourceStatus.State.STOPPED),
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
        !upgraded ? 5 : !typedVms ? 6 : newestFormat ? 9 : singleReplicas ? 8 : 7,
        TYPES,
        new NoMoves());
  }

  private static final class NoMoves implements MovePlanner {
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

  JobAnswer submit(VolumeRequest request, boolean dryRun, List<HostInventory> hosts)
      throws Refusal {
    JobSubmission submission =
        new JobSubmission(new JobRequest(request, dryRun, ""), hosts, new TreeMap<>());
    JobDecision<JobAnswer> decision =
        new JobDraft(context(), Json.read(Json.text(submission), JobSubmission.class), author)
            .decide((_, after) -> after);
    commit(decision.entries());
    return decision.answer();
  }

  Job job() {
    return record.jobs().getLast();
  }

  StepVerdict report(Job.StepId step, NodeName from, StepOutcome outcome) {
    var decision = new JobLeader(context()).report(new StepReport(step, outcome), from);
    commit(decision.entries());
    return decision.answer().verdict();
  }

  void cancel(boolean force) throws Refusal {
    commit(new JobLeader(context()).cancel(new JobCancel(job().id(), force), "root@bob").entries());
  }

  /** Records what an agent reports, and derives the states of the replicas from it. */
  AttributeSink attributesOf(NodeName node) {
    return new AttributeSink() {
      @Override
      public void set(String name, Optional<String> value) {
        synchronized (TestLeader.this) {
          setAttribute(node, name, value);
          for (ManagedVolume volume : record.volumes()) {
            Optional<State> state =
                Replica.of(record.attributes(), volume.name(), node)
                    .map(replica -> replica.isPrimary() ? State.PROMOTED : State.UNPROMOTED);
            states.put(List.of(volume.name(), node), state.orElse(State.STOPPED));
          }
        }
      }

      @Override
      public void promotionScore(ResourceId resource, Optional<Score> score) {}
    };
  }

  static StepOutcome runStep(NodeName node, Job job, Object... services) {
    return new NodeSteps(TYPES, node, NodeServices.of(services)).run(job, _ -> {});
  }
}

package ha.simulation.year;

import ha.api.NodeAttributes;
import ha.api.Refusal;
import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.backup.BackupAssessment;
import ha.core.api.config.JobFeatures;
import ha.jobs.JobContext;
import ha.jobs.JobDecision;
import ha.jobs.JobDraft;
import ha.jobs.JobSchedule;
import ha.jobs.LeaderStep;
import ha.jobs.MovePlanner;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmSpec;
import ha.model.yaml.YamlReader;
import ha.policy.options.QuartzCron;
import ha.simulation.cluster.VolumeWorkload;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Two servers with 20 VMs and 5 TB, as their leader sees them. The job engine, the planners and the
 * cluster state are the product's. Each log entry is committed immediately.
 */
final class ReferenceCluster {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final List<NodeName> SERVERS = List.of(ALICE, BOB);
  static final Instant START = Instant.parse("2030-01-01T12:00:00Z");
  static final String OWNER = "root@alice";

  /** The first VM has the large disk. */
  static final List<ResourceId> VMS =
      IntStream.range(0, 20).mapToObj(number -> new ResourceId("vm" + number)).toList();

  private static final String YAML =
      """
      cluster: {name: reference}
      nodes:
        alice: {links: [10.0.1.1], fence: [alice-bmc]}
        bob: {links: [10.0.1.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
      backup:
        repository: /mnt/nas
        check-days: 30
        differential-days: 30
        test-schedule: "0 16 * * SAT"
        test-count: 1
      vms:
      """;

  /** The true time. */
  Instant now = START;

  /** The error of the servers' clocks. */
  Duration skew = Duration.ZERO;

  final Set<NodeName> members = new TreeSet<>(SERVERS);

  /** The servers whose replicas are catching up. */
  final Set<NodeName> stale = new TreeSet<>();

  /** The state of each VM's Secondary disk that has failed, until it is rebuilt. */
  final Map<ResourceId, String> failedDisks = new TreeMap<>();

  /** Counts the events that end the bitmaps of all guests, or change all replicas. */
  int disruptions;

  private final Map<List<Object>, Optional<Instant>> cronCache = new HashMap<>();
  private ClusterRecord record = ClusterRecord.EMPTY;
  private Definitions definitions;

  ReferenceCluster() {
    StringBuilder yaml = new StringBuilder(YAML);
    for (ResourceId vm : VMS) {
      yaml.append(
          "  %s: {disks: {root: {size: %dG}}, ssh-setup: false}\n"
              .formatted(vm, vm.equals(VMS.getFirst()) ? 2048 : 137));
    }
    definitions = parse(yaml.toString());
    commit(List.of(new LedgerEntry.DefinitionsApplied(now, yaml.toString(), OWNER, "")));
  }

  private static Definitions parse(String yaml) {
    return YamlReader.definitionsIn("cluster.yaml", yaml).orElseThrow();
  }

  ClusterRecord record() {
    return record;
  }

  Instant clock() {
    return now.plus(skew);
  }

  NodeName leader() {
    return members.iterator().next();
  }

  <A extends Record> A commit(JobDecision<A> decision) {
    commit(decision.entries());
    return decision.answer();
  }

  void commit(List<LedgerEntry> entries) {
    for (LedgerEntry entry : entries) {
      record = record.apply(record.position(), entry);
      if (entry instanceof LedgerEntry.DefinitionsApplied applied) {
        definitions = parse(applied.yaml());
      }
    }
  }

  /** The VMs are spread over both servers while both are healthy. */
  NodeName hostOf(ResourceId vm) {
    NodeName usual = SERVERS.get(VMS.indexOf(vm) % 2);
    return members.contains(usual) && !stale.contains(usual) ? usual : peerOf(usual);
  }

  static NodeName peerOf(NodeName node) {
    return node.equals(ALICE) ? BOB : ALICE;
  }

  static long memoryBytes(ResourceId vm) {
    return (vm.equals(VMS.getFirst()) ? 64L : 3L) << 30;
  }

  static ResourceId volumeOf(ResourceId vm) {
    return new ResourceId(VmSpec.defaultVolume(vm.value()));
  }

  /** Records what the DRBD agents report. */
  void reportReplicas() {
    for (ResourceId vm : VMS) {
      for (NodeName node : SERVERS) {
        NodeName peer = peerOf(node);
        String words =
            "resource=%s role=%s disk=%s peer=peer,%s,%s,%s"
                .formatted(
                    volumeOf(vm),
                    role(vm, node),
                    disk(vm, node),
                    members.contains(peer) ? "Connected" : "Connecting",
                    role(vm, peer),
                    disk(vm, peer));
        Optional<String> value = Optional.of(words).filter(_ -> members.contains(node));
        commit(
            List.of(
                new LedgerEntry.AttributeChanged(
                    clock(), node, Replica.PREFIX + volumeOf(vm), value, "agent")));
      }
    }
  }

  private String role(ResourceId vm, NodeName node) {
    if (!members.contains(node)) {
      return "Unknown";
    }
    return hostOf(vm).equals(node) ? "Primary" : "Secondary";
  }

  private String disk(ResourceId vm, NodeName node) {
    if (!members.contains(node)) {
      return "DUnknown";
    }
    if (failedDisks.containsKey(vm) && !hostOf(vm).equals(node)) {
      return failedDisks.get(vm);
    }
    return stale.contains(node) ? "Inconsistent" : "UpToDate";
  }

  private ResourceStatus.State state(ResourceId resource, NodeName node) {
    if (VMS.contains(resource)) {
      return record.vm(resource).isPresent()
              && record.override(LeaderStep.stopOf(resource).key()).isEmpty()
              && hostOf(resource).equals(node)
          ? ResourceStatus.State.STARTED
          : ResourceStatus.State.STOPPED;
    }
    return Replica.of(record.attributes(), resource, node)
        .filter(_ -> record.volume(resource).isPresent())
        .map(one ->
            one.isPrimary() ? ResourceStatus.State.PROMOTED : ResourceStatus.State.UNPROMOTED)
        .orElse(ResourceStatus.State.STOPPED);
  }

  JobContext context() {
    SortedMap<String, ReplicaSet> replicas =
        ReplicaSet.all(new NodeAttributes(record.attributes()));
    replicas.replaceAll(
        (name, _) -> ReplicaSet.lastReported(record, new ResourceId(name), members));
    return new JobContext(
        clock(),
        definitions,
        record,
        members,
        Set.of(),
        SERVERS.stream().filter(node -> !members.contains(node)).collect(Collectors.toSet()),
        true,
        this::state,
        replicas,
        (yaml, author, reason) ->
            List.of(new LedgerEntry.DefinitionsApplied(clock(), yaml, author, reason)),
        Build.NEWEST,
        JobFeatures.ALL,
        MovePlanner.NONE);
  }

  JobAnswer submit(VolumeRequest request, String author) throws Refusal {
    var group =
        new HostInventory.VolumeGroup("ha", 4L << 40, 4 << 20, true, false, new TreeMap<>());
    List<HostInventory> hosts =
        members.stream()
            .map(node ->
                VolumeWorkload.inventory(
                    node, "10.0.1." + (SERVERS.indexOf(node) + 1), List.of(group)))
            .toList();
    var submission = new JobSubmission(new JobRequest(request, false, ""), hosts, new TreeMap<>());
    return commit(new JobDraft(context(), submission, author).decide((_, _) -> ""));
  }

  JobSchedule.ScheduleInput scheduleInput() {
    return new JobSchedule.ScheduleInput(definitions, record, this::nextTime, clock());
  }

  BackupCoverage coverage() {
    return new BackupCoverage(definitions, record);
  }

  /** The backup problems in the status. Each one raises an alert. */
  List<StatusProblem> problems() {
    return new BackupAssessment(coverage(), this::nextTime, clock()).problems();
  }

  private Optional<Instant> nextTime(String cron, String zone, Instant after) {
    return cronCache.computeIfAbsent(
        List.of(cron, after), _ -> new QuartzCron().next(cron, zone, after));
  }
}

package ha.simulation.commands;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.MetricFacts;
import ha.api.Refusal;
import ha.api.Replica;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.core.api.ApiHandler;
import ha.core.api.config.ApplyHandler;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeReport;
import ha.jobs.ClusterApi;
import ha.membership.agreement.Build;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.Revision;
import ha.model.plan.Plan;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The product's request handlers and cluster state. Each log entry is committed immediately. */
final class CommandLeader implements ClusterApi {
  private final Supplier<Instant> clock;
  private final List<CommandServer> servers;
  private final Map<String, ReadResult> parsed = new HashMap<>();
  private final ApplyHandler apply = new ApplyHandler((_, yaml) -> read(yaml));

  /** A job follows its dry run before anything has changed. */
  private final Map<Map<NodeName, InventoryQuery>, ClusterApi.Inventories> inventories =
      new HashMap<>();

  private ClusterRecord record = ClusterRecord.EMPTY;
  private SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
  private Term term = Term.NONE;

  CommandLeader(String yaml, List<CommandServer> servers, Supplier<Instant> clock) {
    this.servers = servers;
    this.clock = clock;
    commit(new LedgerEntry.DefinitionsApplied(clock.get(), yaml, "root", ""));
    beginTerm();
  }

  ClusterRecord record() {
    return record;
  }

  String yaml() {
    return record.revision().orElseThrow().yaml();
  }

  String diffSince(String old) {
    return old.equals(yaml()) ? "" : apply.diff(old, yaml());
  }

  Definitions definitions() {
    return read(yaml()).definitions().orElseThrow();
  }

  private ReadResult read(String yaml) {
    return parsed.computeIfAbsent(
        yaml, _ -> new YamlReader(CronValidator.SHAPE_ONLY).read("cluster.yaml", yaml));
  }

  NodeName self() {
    return onlineServers().getFirst();
  }

  void commit(LedgerEntry entry) {
    record = record.apply(record.position(), entry);
  }

  /** Records the current members. A server that is off has been fenced. */
  void beginTerm() {
    term = term.next();
    SortedMap<NodeName, Incarnation> members = new TreeMap<>();
    for (CommandServer server : servers) {
      NodeFact known = record.node(server.name);
      if (server.isOff()) {
        commit(
            new LedgerEntry.FenceConfirmed(
                clock.get(), server.name, known.incarnation(), "bmc", "", "", Optional.of(true)));
      } else {
        boolean stays = known.standing() == Standing.MEMBER;
        members.put(server.name, stays ? known.incarnation() : new Incarnation(term.number()));
      }
    }
    commit(new LedgerEntry.TermBegan(clock.get(), term, self(), members));
  }

  /** Takes the states of the resources and replicas from the servers, as their agents would. */
  void probe() {
    inventories.clear();
    reports = new TreeMap<>();
    for (CommandServer server : servers) {
      List<OperationRecord> history = new ArrayList<>();
      history.add(done(CommandCluster.MOUNT, "start"));
      server.guests().forEach(guest -> history.add(done(new ResourceId(guest.name), "start")));
      for (ResourceId volume : server.volumes) {
        // Without a recurring monitor, the report of a replica is stale.
        history.add(done(volume, "monitor", Duration.ofSeconds(10)));
        history.add(done(volume, server.isPrimary(volume) ? "promote" : "demote"));
      }
      if (!server.isOff()) {
        reports.put(
            server.name, new NodeReport(0, history, List.of(), new TreeMap<>(), false, List.of()));
      }
      record.volumes().forEach(volume -> reportReplica(server, volume.name()));
    }
  }

  private static OperationRecord done(ResourceId resource, String operation) {
    return done(resource, operation, Duration.ZERO);
  }

  private static OperationRecord done(ResourceId resource, String operation, Duration interval) {
    return new OperationRecord(
        new OperationKey(resource, operation, interval),
        AgentRef.builtIn("dummy"),
        1,
        new OperationRecord.Answer(OperationRecord.Status.DONE, 0, 0, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }

  private void reportReplica(CommandServer server, ResourceId volume) {
    Optional<String> state =
        Optional.of(volume).filter(server.volumes::contains).map(server::replicaState);
    String name = Replica.PREFIX + volume;
    if (!state.equals(
        Optional.ofNullable(record.attributes().get(server.name)).map(all -> all.get(name)))) {
      commit(new LedgerEntry.AttributeChanged(clock.get(), server.name, name, state, "agent"));
    }
  }

  private ApiView view() {
    return new ApiView(
        clock.get(),
        self(),
        record,
        Optional.of(definitions()),
        term,
        Optional.of(self()),
        Optional.of(
            new LeaderView(
                term,
                Plan.EMPTY,
                reports,
                true,
                Set.of(),
                List.of(),
                FormerConfigurations.NONE,
                Set.of())),
        reports.getOrDefault(self(), NodeReport.EMPTY),
        new ClusterStatus.QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
        new TreeMap<>(),
        new TreeMap<>(),
        Build.NEWEST,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }

  <A> A call(Endpoint<?, A> endpoint, String body, String author) throws Refusal {
    List<ApiEffect> effects =
        new ApiHandler((_, _, _) -> Plan.EMPTY, apply)
            .call(1, ApiCall.to(endpoint, body, author), this::view, new MonoTime(0));
    Record answer =
        switch (((ApiEffect.Evaluate) effects.getFirst()).work().get()) {
          case CallResult.Answered(ApiReply reply, Optional<String> bug) when bug.isEmpty() ->
              (Record) reply.orThrow(endpoint.answer());
          case CallResult.Refused(ApiError error) -> throw new Refusal(error);
          case CallResult.NeedsNodeQuery query -> query.answer().apply(List.of());
          case CallResult.ToCommit change -> {
            change.entries().forEach(this::commit);
            yield change.answer().apply("", record);
          }
          case CallResult other -> throw new IllegalStateException(other.toString());
        };
    return endpoint.answer().cast(answer);
  }

  @Override
  public <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request) throws Refusal {
    return call(endpoint, Json.text(request), "root@" + self());
  }

  @Override
  public <A> A ask(Endpoint<?, A> endpoint) throws Refusal {
    return call(endpoint, "", "root@" + self());
  }

  @Override
  public ClusterApi.Inventories inventories(Map<NodeName, InventoryQuery> queries) {
    return inventories.computeIfAbsent(
        queries,
        _ ->
            new ClusterApi.Inventories(
                servers.stream()
                    .flatMap(server ->
                        Optional.ofNullable(queries.get(server.name))
                            .map(server::inventory)
                            .stream())
                    .toList(),
                new TreeMap<>()));
  }

  @Override
  public <Q extends Record, A> SortedMap<NodeName, A> askEach(
      List<NodeName> nodes,
      Endpoint<Q, A> endpoint,
      Function<NodeName, Q> query,
      Duration timeout) {
    return new TreeMap<>();
  }

  @Override
  public JobAnswer submit(JobRequest request, ClusterApi.Inventories inventories) throws Refusal {
    return ask(
        Endpoints.SUBMIT_JOB, new JobSubmission(request, inventories.hosts(), new TreeMap<>()));
  }

  @Override
  public Optional<Definitions> parse(Revision revision) {
    return read(revision.yaml()).definitions();
  }

  @Override
  public List<NodeName> onlineServers() {
    return servers.stream().filter(server -> !server.isOff()).map(server -> server.name).toList();
  }
}

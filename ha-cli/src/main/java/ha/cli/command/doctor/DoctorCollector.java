package ha.cli.command.doctor;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.NodeCheckup;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.input.OfflineCheck;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import ha.policy.options.QuartzCron;
import ha.setup.doctor.DoctorFacts;
import ha.setup.doctor.DoctorFacts.TimedCheckup;
import ha.setup.doctor.FailurePrediction;
import ha.setup.doctor.FailurePredictor;
import ha.setup.doctor.PredictionFacts;
import ha.setup.doctor.SizeDiagnosis;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Collects the facts through the local daemon, with GET requests only. */
record DoctorCollector(Context context, Session session) {
  DoctorFacts collect(ClusterStatus status) {
    SortedMap<NodeName, CompletableFuture<TimedCheckup>> requests = new TreeMap<>();
    for (NodeStatus node : status.nodes()) {
      if (node.name().equals(status.answeredBy()) || isOnline(node)) {
        requests.put(
            node.name(),
            CompletableFuture.supplyAsync(() -> checkup(node.name()), Thread::startVirtualThread));
      }
    }
    Reply<List<Finding>> configuration =
        switch (session.attempt(Endpoints.CONFIG, new Queries.OfRevision(Optional.empty()))) {
          case Reply.Done<Revision>(Revision revision) ->
              new Reply.Done<>(OfflineCheck.ofActive(revision));
          case Reply.Failed<Revision>(ApiError error) -> new Reply.Failed<>(error);
        };
    SortedMap<NodeName, TimedCheckup> hosts = new TreeMap<>();
    requests.forEach((node, request) -> hosts.put(node, request.join()));
    return new DoctorFacts(status, configuration, hosts);
  }

  /** Empty if a request fails. */
  List<FailurePrediction> whatIf(DoctorFacts facts) {
    Optional<Definitions> definitions = definitions();
    Optional<NodeAttributes> attributes = session.attempt(Endpoints.ATTRIBUTES).done();
    Optional<ManagedVolumeList> managed = session.attempt(Endpoints.MANAGED_VOLUMES).done();
    if (definitions.isEmpty() || attributes.isEmpty()) {
      return List.of();
    }
    return FailurePredictor.predict(
        PredictionFacts.of(
            facts,
            definitions.get(),
            attributes.get(),
            managed.map(ManagedVolumeList::volumes).orElse(List.of())));
  }

  Optional<SizeDiagnosis> sizes(ClusterStatus status) {
    return definitions()
        .flatMap(definitions ->
            session
                .attempt(Endpoints.MANAGED_VOLUMES)
                .done()
                .map(managed -> new SizeDiagnosis(status, definitions, managed, new QuartzCron())));
  }

  private Optional<Definitions> definitions() {
    return session
        .attempt(Endpoints.CONFIG, new Queries.OfRevision(Optional.empty()))
        .done()
        .flatMap(revision ->
            revision.definitions(yaml -> YamlReader.definitionsIn("configuration", yaml)));
  }

  private static boolean isOnline(NodeStatus node) {
    return switch (node.standing()) {
      case MEMBER, JOINING, LEAVING -> true;
      case LEFT, LOST, FENCED, UNSEEN -> false;
    };
  }

  private TimedCheckup checkup(NodeName node) {
    Instant sent = context.now();
    Reply<NodeCheckup> reply =
        session.attempt(Endpoints.NODE_CHECKUP, new Queries.OfNode(node), NodeCheckup.TIMEOUT);
    return new TimedCheckup(sent, reply, context.now());
  }
}

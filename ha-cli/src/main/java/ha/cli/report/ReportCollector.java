package ha.cli.report;

import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.NodeFacts;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.ResourceStatus;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.secret.SecretMasking;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the data for a report. Each query has its own timeout. Failed queries are skipped and
 * listed in the report.
 */
final class ReportCollector {
  private static final Queries.All ALL = new Queries.All();

  private final Session session;
  private final SecretMasking masking = new SecretMasking();
  private final SortedMap<String, String> texts = new TreeMap<>();
  private final List<String> missing = new ArrayList<>();

  ReportCollector(Session session) {
    this.session = session;
  }

  /**
   * The collected data.
   *
   * @param texts the contents by file name, with secrets masked
   * @param missing the failed queries, with their errors
   */
  record Found(SortedMap<String, String> texts, List<String> missing) {}

  Found collect() {
    Optional<ClusterStatus> status = json("status.json", Endpoints.STATUS, ALL);
    definitions();
    json("situation.json", Endpoints.SITUATION, ALL);
    json("history.json", Endpoints.HISTORY, Queries.OfHistory.WHOLE);
    json("fence-history.json", Endpoints.FENCE_HISTORY, ALL);
    json("attributes.json", Endpoints.ATTRIBUTES, ALL);
    status.ifPresent(s -> {
      s.resources().stream().map(ResourceStatus::id).forEach(this::decisions);
      s.nodes().forEach(this::node);
    });
    SortedMap<String, String> masked = new TreeMap<>();
    texts.forEach((name, text) -> masked.put(name, masking.masked(text)));
    return new Found(
        Collections.unmodifiableSortedMap(masked), missing.stream().map(masking::masked).toList());
  }

  private void definitions() {
    Optional<Revision> newest =
        ask("config.yaml", Endpoints.CONFIG, new Queries.OfRevision(Optional.empty()));
    newest.ifPresent(revision -> {
      YamlSecrets.learn(masking, revision.yaml());
      texts.put("config.yaml", revision.yaml());
    });
    json("config-revisions.json", Endpoints.CONFIG_REVISIONS, ALL)
        .ifPresent(known -> known.revisions().forEach(r -> learn(r.number())));
  }

  /** Learns the secrets of an old revision, because they may still appear in logs. */
  private void learn(long revision) {
    Queries.OfRevision query = new Queries.OfRevision(Optional.of(revision));
    session
        .attempt(Endpoints.CONFIG, query)
        .done()
        .ifPresent(r -> YamlSecrets.learn(masking, r.yaml()));
  }

  private void decisions(ResourceId resource) {
    json(
        "decisions/" + fileName(resource.value()) + ".json",
        Endpoints.EXPLAIN,
        new Queries.OfResource(resource, Optional.empty()));
  }

  private void node(NodeStatus node) {
    String directory = "nodes/" + fileName(node.name().value()) + "/";
    Queries.OfNode about = new Queries.OfNode(node.name());
    json(directory + "fence-checks.json", Endpoints.FENCE_CHECKS, about);
    json(directory + "why-rebooted.json", Endpoints.WHY_REBOOTED, about);
    if (node.standing() == Standing.MEMBER) {
      ask(directory + "facts.json, log.txt, black-box.txt", Endpoints.NODE_FACTS, about)
          .ifPresent(facts -> facts(directory, facts));
    } else {
      missing.add(directory + ": " + absent(node.name(), node.standing()));
    }
  }

  private static String absent(NodeName node, Standing standing) {
    return node
        + " is not a member ("
        + standing.name().toLowerCase(Locale.ROOT)
        + "), so its log, black box (record of its last events) and host information are missing;"
        + " run hactl report on that node";
  }

  private void facts(String directory, NodeFacts facts) {
    texts.put(directory + "facts.json", Json.pretty(facts.facts()) + "\n");
    texts.put(directory + "log.txt", lines(facts.log()));
    texts.put(directory + "black-box.txt", lines(facts.blackBox()));
  }

  private static String lines(List<String> lines) {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }

  /** Sanitizes a user-chosen name, so that it cannot escape its directory in the archive. */
  private static String fileName(String name) {
    String safe = name.replaceAll("[^A-Za-z0-9._-]", "_").replaceFirst("^\\.+", "_");
    return safe.length() > 60 ? safe.substring(0, 60) : safe;
  }

  private <Q extends Record, A> Optional<A> json(String file, Endpoint<Q, A> endpoint, Q query) {
    Optional<A> answer = ask(file, endpoint, query);
    answer.ifPresent(a -> texts.put(file, Json.pretty(a) + "\n"));
    return answer;
  }

  private <Q extends Record, A> Optional<A> ask(String file, Endpoint<Q, A> endpoint, Q query) {
    Reply<A> reply = session.attempt(endpoint, query);
    reply.failure().ifPresent(error -> missing.add(file + ": " + error.message()));
    return reply.done();
  }
}

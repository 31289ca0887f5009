package ha.cli.command.inspect;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.NodeAlerts;
import ha.api.NodeStatus;
import ha.api.Reply;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The alert status of all nodes.
 *
 * @param silent the members that did not respond, with the error
 * @param absent the nodes that were not queried because they are offline
 */
record AlertQuery(
    List<NodeAlerts> nodes, SortedMap<NodeName, String> silent, List<NodeName> absent) {
  /** Queries all members in parallel. Fails if the query of the local node fails. */
  static <Q extends Record> AlertQuery of(
      Context context,
      Endpoint<Q, NodeAlerts> endpoint,
      Function<NodeName, Q> request,
      Duration grace) {
    Session session = new Session(context);
    NodeName here = session.here();
    SortedMap<NodeName, CompletableFuture<Reply<NodeAlerts>>> asked = new TreeMap<>();
    List<NodeName> absent = new ArrayList<>();
    for (NodeStatus node : session.status().nodes()) {
      if (node.name().equals(here) || node.version().isPresent()) {
        asked.put(
            node.name(),
            CompletableFuture.supplyAsync(
                () -> session.attempt(endpoint, request.apply(node.name()), grace),
                Thread::startVirtualThread));
      } else if (!node.links().isEmpty()) {
        absent.add(node.name());
      }
    }
    List<NodeAlerts> nodes = new ArrayList<>();
    SortedMap<NodeName, String> silent = new TreeMap<>();
    asked.forEach((node, reply) -> {
      switch (reply.join()) {
        case Reply.Done<NodeAlerts>(NodeAlerts answer) -> nodes.add(answer);
        case Reply.Failed<NodeAlerts>(ApiError error) when node.equals(here) ->
            throw new CommandFailure(error);
        case Reply.Failed<NodeAlerts>(ApiError error) -> silent.put(node, error.message());
      }
    });
    return new AlertQuery(nodes, silent, absent);
  }

  SortedSet<String> names() {
    return nodes.stream()
        .flatMap(node -> node.recipients().stream())
        .map(NodeAlerts.Recipient::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** One recipient, as each node knows it. */
  SortedMap<NodeName, NodeAlerts.Recipient> of(String name) {
    SortedMap<NodeName, NodeAlerts.Recipient> all = new TreeMap<>();
    nodes.forEach(node ->
        node.recipients().stream()
            .filter(one -> one.name().equals(name))
            .forEach(one -> all.put(node.node(), one)));
    return all;
  }

  int exitCode() {
    boolean fails =
        nodes.stream()
            .flatMap(node -> node.recipients().stream())
            .anyMatch(one -> one.failure().isPresent());
    return fails || (!silent.isEmpty() && !names().isEmpty()) ? ExitCode.FAILED : ExitCode.OK;
  }

  void silentOnto(Page page) {
    if (!names().isEmpty()) {
      silent.forEach((node, why) -> page.add(Line.BAD, node + " did not respond: " + why));
      absent.forEach(node -> page.add(Line.WARNING, node + " is unreachable and was not queried"));
    }
  }
}

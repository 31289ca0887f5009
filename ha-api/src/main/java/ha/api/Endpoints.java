package ha.api;

import static ha.api.Endpoint.Method.GET;
import static ha.api.Endpoint.Method.POST;
import static ha.api.Endpoint.Reach.ANY_DOOR;
import static ha.api.Endpoint.Reach.SOCKET_ONLY;
import static ha.model.definition.AccessRole.ADMIN;
import static ha.model.definition.AccessRole.OPERATOR;
import static ha.model.definition.AccessRole.VIEWER;

import ha.api.Endpoint.Reach;
import ha.model.definition.AccessRole;
import ha.model.ledger.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Every endpoint there is: the contract of both sides. */
public final class Endpoints {
  private static final List<Endpoint<?, ?>> DECLARED = new ArrayList<>();

  public static final Endpoint<Queries.All, Here> HERE =
      get("/v1/here", Here.class, VIEWER, "which node is asked; any daemon knows");

  public static final Endpoint<Queries.All, ClusterStatus> STATUS =
      get("/v1/status", ClusterStatus.class, VIEWER, "the cluster at this moment");

  public static final Endpoint<Queries.OfProgress, ProgressPage> PROGRESS =
      get(
          "/v1/progress",
          Queries.OfProgress.class,
          ProgressPage.class,
          VIEWER,
          "what happened since a cursor; waits for news");

  public static final Endpoint<Queries.OfResource, Explanation> EXPLAIN =
      get(
          "/v1/explain",
          Queries.OfResource.class,
          Explanation.class,
          VIEWER,
          "why a resource is, or is not, where it is, or a node as it is");

  public static final Endpoint<Queries.All, SituationAnswer> SITUATION =
      get(
          "/v1/situation",
          SituationAnswer.class,
          OPERATOR,
          "what decisions are made from: definitions, orders in force, facts");

  public static final Endpoint<Queries.OfHistory, HistoryPage> HISTORY =
      get(
          "/v1/history",
          Queries.OfHistory.class,
          HistoryPage.class,
          VIEWER,
          "what was done, when, by whom and why");

  public static final Endpoint<Queries.All, FenceHistory> FENCE_HISTORY =
      get("/v1/fence-history", FenceHistory.class, VIEWER, "every attempt to fence a node");

  public static final Endpoint<Queries.OfNode, FenceChecks> FENCE_CHECKS =
      get(
          "/v1/fence-checks",
          Queries.OfNode.class,
          FenceChecks.class,
          VIEWER,
          "whether a node could be fenced, as every other member found last");

  public static final Endpoint<Queries.OfNode, LastEnd> WHY_REBOOTED =
      get(
          "/v1/why-rebooted",
          Queries.OfNode.class,
          LastEnd.class,
          VIEWER,
          "why a node, or its daemon, ended last");

  public static final Endpoint<Queries.OfNode, NodeFacts> NODE_FACTS =
      get(
          "/v1/node-facts",
          Queries.OfNode.class,
          NodeFacts.class,
          OPERATOR,
          "what only a node itself knows: its program, machine, newest log lines and black box");

  /**
   * The node is named in the URL, {@code ?node=bob}. Requires the admin role, because agents run as
   * root with the caller's parameters.
   */
  public static final Endpoint<NodeNeeds, NodeLacks> NODE_LACKS =
      post(
          "/v1/node-lacks",
          NodeNeeds.class,
          NodeLacks.class,
          ADMIN,
          SOCKET_ONLY,
          "what a node itself lacks of what resources need there, such as a program or a user");

  /** The node stands in the URL, {@code ?node=bob}. */
  public static final Endpoint<Queries.OfNode, Here> RESTART_DAEMON =
      post(
          "/v1/restart-daemon",
          Queries.OfNode.class,
          Here.class,
          ADMIN,
          ANY_DOOR,
          "has systemd restart a node's daemon, under what runs there; only in maintenance");

  /** The node stands in the URL, {@code ?node=bob}. */
  public static final Endpoint<SecretRequest, NodeSecrets> NODE_SECRETS =
      post(
          "/v1/node-secrets",
          SecretRequest.class,
          NodeSecrets.class,
          ADMIN,
          SOCKET_ONLY,
          "one node's step in the change of a secret; asked by the node that changes it for all");

  public static final Endpoint<KeyRenewal, KeyRenewed> RENEW_KEY =
      post(
          "/v1/key/renew",
          KeyRenewal.class,
          KeyRenewed.class,
          ADMIN,
          SOCKET_ONLY,
          "another key of the cluster for all nodes; answered once all have it");

  public static final Endpoint<Queries.All, NodeKeyList> NODE_KEYS =
      get(
          "/v1/node-keys",
          NodeKeyList.class,
          VIEWER,
          "the public halves of the nodes' own keys, as the asked node knows them");

  public static final Endpoint<KeyAcceptance, NodeKeyList> ACCEPT_KEY =
      post(
          "/v1/key/accept",
          KeyAcceptance.class,
          NodeKeyList.class,
          ADMIN,
          SOCKET_ONLY,
          "another key of a node that was set up anew; the asked node tells the others");

  public static final Endpoint<FencePasswordChange, FencePasswordChanged> FENCE_PASSWORD =
      post(
          "/v1/fence-password",
          FencePasswordChange.class,
          FencePasswordChanged.class,
          ADMIN,
          SOCKET_ONLY,
          "another password of a fence device for all nodes, which try it first");

  public static final Endpoint<Queries.OfNode, NodeAlerts> NODE_ALERTS =
      get(
          "/v1/node-alerts",
          Queries.OfNode.class,
          NodeAlerts.class,
          VIEWER,
          "who is told of what happens, what waits on a node, and how its last attempts ended");

  /** The node stands in the URL, {@code ?node=bob}. */
  public static final Endpoint<AlertTest, NodeAlerts> TEST_ALERTS =
      post(
          "/v1/node-alerts/test",
          AlertTest.class,
          NodeAlerts.class,
          OPERATOR,
          ANY_DOOR,
          "has a node send a test to one recipient or all; answered once they took it, or did not");

  /** The node stands in the URL, {@code ?node=bob}. */
  public static final Endpoint<Mailboxes, Mailboxes> SHARE_ALERTS =
      post(
          "/v1/node-alerts/share",
          Mailboxes.class,
          Mailboxes.class,
          ADMIN,
          SOCKET_ONLY,
          "what was told and what is still to be; asked by the node that sends for all");

  /** The node stands in the URL, {@code ?node=bob}. */
  public static final Endpoint<AlertRelay, Here> RELAY_ALERTS =
      post(
          "/v1/node-alerts/relay",
          AlertRelay.class,
          Here.class,
          ADMIN,
          SOCKET_ONLY,
          "has a node deliver a message; asked by the node that sends for all, where it fails");

  public static final Endpoint<Queries.All, MetricFacts> METRIC_FACTS =
      get(
          "/v1/metric-facts",
          MetricFacts.class,
          VIEWER,
          "what metrics tell beside the status, as the asked node knows it");

  public static final Endpoint<Queries.All, NodeAttributes> ATTRIBUTES =
      get(
          "/v1/attributes",
          NodeAttributes.class,
          VIEWER,
          "what agents say of their nodes: replicas, connectivity, health");

  public static final Endpoint<Queries.All, ReplicatedVolumes> VOLUMES =
      get(
          "/v1/volumes",
          ReplicatedVolumes.class,
          VIEWER,
          "which members have all the data of each replicated volume");

  public static final Endpoint<Queries.All, Dependencies> DEPENDENCIES =
      get("/v1/dependencies", Dependencies.class, VIEWER, "what stands on what, pair by pair");

  public static final Endpoint<Queries.OfRevision, Revision> CONFIG =
      get(
          "/v1/config",
          Queries.OfRevision.class,
          Revision.class,
          OPERATOR,
          "the definitions as they were applied");

  public static final Endpoint<Queries.All, ConfigRevisions> CONFIG_REVISIONS =
      get(
          "/v1/config/revisions",
          ConfigRevisions.class,
          VIEWER,
          "who applied which revision, when and why");

  public static final Endpoint<ApplyRequest, ApplyAnswer> APPLY =
      post(
          "/v1/config/apply",
          ApplyRequest.class,
          ApplyAnswer.class,
          OPERATOR,
          ANY_DOOR,
          "new definitions: checked, compared, planned and, unless dry, committed");

  public static final Endpoint<OrderRequest, PlanSummary> PREVIEW =
      post(
          "/v1/orders/preview",
          OrderRequest.class,
          PlanSummary.class,
          OPERATOR,
          ANY_DOOR,
          "what an order would cause; changes nothing");

  public static final Endpoint<OrderRequest, OrderAccepted> ORDER =
      post(
          "/v1/orders",
          OrderRequest.class,
          OrderAccepted.class,
          OPERATOR,
          ANY_DOOR,
          "an operator's order; answered once it is recorded");

  public static final Endpoint<FencePeerRequest, FencePeerAnswer> FENCE_PEER =
      post(
          "/v1/fence-peer",
          FencePeerRequest.class,
          FencePeerAnswer.class,
          ADMIN,
          SOCKET_ONLY,
          "asked by a replicating device or a lock manager that lost its peer: may it go on?");

  public static final Endpoint<WhatIfRequest, WhatIfAnswer> WHAT_IF =
      post(
          "/v1/what-if",
          WhatIfRequest.class,
          WhatIfAnswer.class,
          VIEWER,
          ANY_DOOR,
          "what would happen if these nodes died now; changes nothing");

  public static final Endpoint<Queries.OfAudit, AuditPage> AUDIT =
      get(
          "/v1/audit",
          Queries.OfAudit.class,
          AuditPage.class,
          ADMIN,
          "who changed something through a node's doors, and who was refused there");

  /** Not through the console, or a session would never end. */
  public static final Endpoint<ConsoleRequest, ConsoleLink> CONSOLE =
      post(
          "/v1/console",
          ConsoleRequest.class,
          ConsoleLink.class,
          VIEWER,
          SOCKET_ONLY,
          "opens the asked node's console; a link into it, for the caller");

  public static final Endpoint<Queries.All, ConsoleClosed> CLOSE_CONSOLE =
      post(
          "/v1/console/close",
          Queries.All.class,
          ConsoleClosed.class,
          OPERATOR,
          SOCKET_ONLY,
          "ends all links and sessions of the asked node's console, and closes it");

  /** All of them, in the order of the documentation. Stands last: it copies what is above. */
  public static final List<Endpoint<?, ?>> ALL = List.copyOf(DECLARED);

  private Endpoints() {}

  private static <A> Endpoint<Queries.All, A> get(
      String path, Class<A> answer, AccessRole role, String purpose) {
    return get(path, Queries.All.class, answer, role, purpose);
  }

  /** What only asks may come by any door. */
  private static <Q extends Record, A> Endpoint<Q, A> get(
      String path, Class<Q> query, Class<A> answer, AccessRole role, String purpose) {
    return declare(new Endpoint<>(GET, path, query, answer, role, ANY_DOOR, purpose));
  }

  private static <Q extends Record, A> Endpoint<Q, A> post(
      String path, Class<Q> body, Class<A> answer, AccessRole role, Reach reach, String purpose) {
    return declare(new Endpoint<>(POST, path, body, answer, role, reach, purpose));
  }

  private static <Q extends Record, A> Endpoint<Q, A> declare(Endpoint<Q, A> endpoint) {
    DECLARED.add(endpoint);
    return endpoint;
  }

  /** Whether a request line is one that whoever has any role may send, as often as they like. */
  public static boolean isForViewers(String method, String path) {
    return find(method, path).filter(endpoint -> endpoint.role() == VIEWER).isPresent();
  }

  /** The endpoint of a request line. */
  public static Optional<Endpoint<?, ?>> find(String method, String path) {
    return ALL.stream()
        .filter(e -> e.method().name().equals(method) && e.path().equals(path))
        .findFirst();
  }
}

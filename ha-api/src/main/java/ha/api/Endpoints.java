package ha.api;

import static ha.api.Endpoint.Method.GET;
import static ha.api.Endpoint.Method.POST;
import static ha.api.Endpoint.Reach.ANY_DOOR;
import static ha.api.Endpoint.Reach.SOCKET_ONLY;
import static ha.model.definition.AccessRole.ADMIN;
import static ha.model.definition.AccessRole.OPERATOR;
import static ha.model.definition.AccessRole.VIEWER;

import ha.api.Endpoint.Reach;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.BackupMessages.BackupQuery;
import ha.api.job.BackupMessages.CredentialOffer;
import ha.api.job.BackupMessages.CredentialReceipt;
import ha.api.job.BackupMessages.RepositoryReady;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.api.job.HostInventory;
import ha.api.job.ImageList;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.VmResizePlan;
import ha.api.job.VmResizeRequest;
import ha.model.definition.AccessRole;
import ha.model.job.Job;
import ha.model.ledger.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All API endpoints. The client and the server share these declarations. */
public final class Endpoints {
  private static final List<Endpoint<?, ?>> DECLARED = new ArrayList<>();

  public static final Endpoint<Queries.All, Here> HERE =
      get("/v1/here", Here.class, VIEWER, "the name of the node that handles the request");

  public static final Endpoint<Queries.All, ClusterStatus> STATUS =
      get("/v1/status", ClusterStatus.class, VIEWER, "the current status of the cluster");

  public static final Endpoint<Queries.OfProgress, ProgressPage> PROGRESS =
      get(
          "/v1/progress",
          Queries.OfProgress.class,
          ProgressPage.class,
          VIEWER,
          "the progress events after a given position (cursor); the request can wait for new"
              + " events");

  public static final Endpoint<Queries.OfResource, Explanation> EXPLAIN =
      get(
          "/v1/explain",
          Queries.OfResource.class,
          Explanation.class,
          VIEWER,
          "the reasons for the state and placement of a resource or node");

  public static final Endpoint<Queries.All, SituationAnswer> SITUATION =
      get(
          "/v1/situation",
          SituationAnswer.class,
          OPERATOR,
          "the scheduler's input: configuration, active overrides and resource states");

  public static final Endpoint<Queries.OfHistory, HistoryPage> HISTORY =
      get("/v1/history", Queries.OfHistory.class, HistoryPage.class, VIEWER, "the history events");

  public static final Endpoint<Queries.OfOutages, OutageReport> OUTAGES =
      get(
          "/v1/outages",
          Queries.OfOutages.class,
          OutageReport.class,
          VIEWER,
          "the outages and the availability of each service");
  public static final Endpoint<Queries.All, FenceHistory> FENCE_HISTORY =
      get("/v1/fence-history", FenceHistory.class, VIEWER, "the fence history");

  public static final Endpoint<Queries.OfNode, FenceChecks> FENCE_CHECKS =
      get(
          "/v1/fence-checks",
          Queries.OfNode.class,
          FenceChecks.class,
          VIEWER,
          "each member's latest check of a node's fence devices");

  public static final Endpoint<Queries.OfNode, LastEnd> WHY_REBOOTED =
      get(
          "/v1/why-rebooted",
          Queries.OfNode.class,
          LastEnd.class,
          VIEWER,
          "why a node last rebooted or its daemon last stopped");

  public static final Endpoint<Queries.OfNode, NodeFacts> NODE_FACTS =
      get(
          "/v1/node-facts",
          Queries.OfNode.class,
          NodeFacts.class,
          OPERATOR,
          "a node's version, host details, latest log lines and black box (record of its last"
              + " events)");

  public static final Endpoint<Queries.OfNode, NodeCheckup> NODE_CHECKUP =
      get(
          "/v1/node-checkup",
          Queries.OfNode.class,
          NodeCheckup.class,
          OPERATOR,
          "check a node's host for hactl doctor; changes nothing");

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
          "check a node for missing prerequisites of resources, such as a program or a user");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<Queries.OfNode, Here> RESTART_DAEMON =
      post(
          "/v1/restart-daemon",
          Queries.OfNode.class,
          Here.class,
          ADMIN,
          ANY_DOOR,
          "restart a node's daemon while its resources keep running; requires maintenance mode");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<SecretRequest, NodeSecrets> NODE_SECRETS =
      post(
          "/v1/node-secrets",
          SecretRequest.class,
          NodeSecrets.class,
          ADMIN,
          SOCKET_ONLY,
          "run one step of a key or password change on a node; used between daemons");

  public static final Endpoint<KeyRenewal, KeyRenewed> RENEW_KEY =
      post(
          "/v1/key/renew",
          KeyRenewal.class,
          KeyRenewed.class,
          ADMIN,
          SOCKET_ONLY,
          "rotate the cluster key; returns when all nodes have the new key");

  public static final Endpoint<Queries.All, NodeKeyList> NODE_KEYS =
      get(
          "/v1/node-keys",
          NodeKeyList.class,
          VIEWER,
          "the public keys of the nodes, as known to the node that handles the request");

  public static final Endpoint<KeyAcceptance, NodeKeyList> ACCEPT_KEY =
      post(
          "/v1/key/accept",
          KeyAcceptance.class,
          NodeKeyList.class,
          ADMIN,
          SOCKET_ONLY,
          "accept the new key of a reinstalled node on all nodes");

  public static final Endpoint<FencePasswordChange, FencePasswordChanged> FENCE_PASSWORD =
      post(
          "/v1/fence-password",
          FencePasswordChange.class,
          FencePasswordChanged.class,
          ADMIN,
          SOCKET_ONLY,
          "test a new password of a fence device and store it on all nodes");

  public static final Endpoint<Queries.OfNode, NodeAlerts> NODE_ALERTS =
      get(
          "/v1/node-alerts",
          Queries.OfNode.class,
          NodeAlerts.class,
          VIEWER,
          "a node's alert recipients, queued alerts and latest delivery results");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<AlertTest, NodeAlerts> TEST_ALERTS =
      post(
          "/v1/node-alerts/test",
          AlertTest.class,
          NodeAlerts.class,
          OPERATOR,
          ANY_DOOR,
          "send a test alert from a node; returns the delivery results");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<Mailboxes, Mailboxes> SHARE_ALERTS =
      post(
          "/v1/node-alerts/share",
          Mailboxes.class,
          Mailboxes.class,
          ADMIN,
          SOCKET_ONLY,
          "exchange the lists of sent and queued alerts; used between daemons");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<AlertRelay, Here> RELAY_ALERTS =
      post(
          "/v1/node-alerts/relay",
          AlertRelay.class,
          Here.class,
          ADMIN,
          SOCKET_ONLY,
          "deliver an alert for a node that cannot reach the recipient; used between daemons");

  public static final Endpoint<Queries.All, MetricFacts> METRIC_FACTS =
      get(
          "/v1/metric-facts",
          MetricFacts.class,
          VIEWER,
          "additional data for metrics, not included in the cluster status");

  public static final Endpoint<Queries.All, NodeAttributes> ATTRIBUTES =
      get(
          "/v1/attributes",
          NodeAttributes.class,
          VIEWER,
          "the node attributes, such as replica state, connectivity and health");

  public static final Endpoint<Queries.All, ReplicatedVolumes> VOLUMES =
      get(
          "/v1/volumes",
          ReplicatedVolumes.class,
          VIEWER,
          "the members that have an up-to-date replica of each volume");

  public static final Endpoint<Queries.All, ManagedVolumeList> MANAGED_VOLUMES =
      get(
          "/v1/managed-volumes",
          ManagedVolumeList.class,
          VIEWER,
          "the volumes that the cluster has created");

  public static final Endpoint<Queries.All, ImageList> IMAGES =
      get("/v1/images", ImageList.class, VIEWER, "the ISOs and disk images in the image library");

  public static final Endpoint<Queries.All, JobList> JOBS =
      get("/v1/jobs", JobList.class, VIEWER, "the active jobs and the latest finished jobs");

  public static final Endpoint<JobRequest, JobAnswer> START_JOB =
      post(
          "/v1/jobs/start",
          JobRequest.class,
          JobAnswer.class,
          ADMIN,
          ANY_DOOR,
          "check the nodes, plan a job for a volume, and start it unless this is a dry run");

  public static final Endpoint<JobCancel, Job> CANCEL_JOB =
      post("/v1/jobs/cancel", JobCancel.class, Job.class, ADMIN, ANY_DOOR, "cancel a job");

  public static final Endpoint<JobSubmission, JobAnswer> SUBMIT_JOB =
      post(
          "/v1/jobs/submit",
          JobSubmission.class,
          JobAnswer.class,
          ADMIN,
          SOCKET_ONLY,
          "plan a job from the nodes' inventories; used between daemons");

  public static final Endpoint<StepReport, StepReply> REPORT_STEP =
      post(
          "/v1/jobs/report",
          StepReport.class,
          StepReply.class,
          ADMIN,
          SOCKET_ONLY,
          "report the state of a job's step to the leader; used between daemons");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<HostInventory.InventoryQuery, HostInventory> NODE_STORAGE =
      post(
          "/v1/node-storage",
          HostInventory.InventoryQuery.class,
          HostInventory.class,
          ADMIN,
          SOCKET_ONLY,
          "a node's volume groups, DRBD resources and ports; used between daemons");

  public static final Endpoint<VmResizeRequest, VmResizePlan> PLAN_VM_RESIZE =
      post(
          "/v1/vms/plan-resize",
          VmResizeRequest.class,
          VmResizePlan.class,
          ADMIN,
          ANY_DOOR,
          "check new memory and CPU sizes of a VM, and return the edited configuration; changes"
              + " nothing");

  public static final Endpoint<Queries.All, BackupList> BACKUPS =
      get("/v1/backups", BackupList.class, OPERATOR, "the complete backups in the repository");

  public static final Endpoint<BackupQuery, BackupDescription> BACKUP_MANIFEST =
      get(
          "/v1/backups/manifest",
          BackupQuery.class,
          BackupDescription.class,
          OPERATOR,
          "the manifest of one backup");

  public static final Endpoint<RepositorySetup, RepositoryReady> SET_UP_BACKUP =
      post(
          "/v1/backups/setup",
          RepositorySetup.class,
          RepositoryReady.class,
          ADMIN,
          SOCKET_ONLY,
          "open or create a backup repository, and store its credentials on all servers");

  /** The node is named in the URL, {@code ?node=bob}. */
  public static final Endpoint<CredentialOffer, CredentialReceipt> NODE_BACKUP_CREDENTIALS =
      post(
          "/v1/node-backup-credentials",
          CredentialOffer.class,
          CredentialReceipt.class,
          ADMIN,
          SOCKET_ONLY,
          "test and store the credentials of a backup repository on a node; used between daemons");

  public static final Endpoint<Queries.All, Dependencies> DEPENDENCIES =
      get("/v1/dependencies", Dependencies.class, VIEWER, "the dependencies between resources");

  public static final Endpoint<Queries.OfRevision, Revision> CONFIG =
      get(
          "/v1/config",
          Queries.OfRevision.class,
          Revision.class,
          OPERATOR,
          "the text of a configuration revision");

  public static final Endpoint<Queries.All, ConfigRevisions> CONFIG_REVISIONS =
      get(
          "/v1/config/revisions",
          ConfigRevisions.class,
          VIEWER,
          "the configuration revisions, with author, time and reason");

  public static final Endpoint<ApplyRequest, ApplyAnswer> APPLY =
      post(
          "/v1/config/apply",
          ApplyRequest.class,
          ApplyAnswer.class,
          OPERATOR,
          ANY_DOOR,
          "check a configuration, return the diff and the plan, and apply it unless this is a dry"
              + " run");

  public static final Endpoint<OrderRequest, PlanSummary> PREVIEW =
      post(
          "/v1/orders/preview",
          OrderRequest.class,
          PlanSummary.class,
          OPERATOR,
          ANY_DOOR,
          "the actions that a request would cause; changes nothing");

  public static final Endpoint<OrderRequest, OrderAccepted> ORDER =
      post(
          "/v1/orders",
          OrderRequest.class,
          OrderAccepted.class,
          OPERATOR,
          ANY_DOOR,
          "submit a request, such as a move or a standby; returns when it is recorded");

  public static final Endpoint<FencePeerRequest, FencePeerAnswer> FENCE_PEER =
      post(
          "/v1/fence-peer",
          FencePeerRequest.class,
          FencePeerAnswer.class,
          ADMIN,
          SOCKET_ONLY,
          "ask whether DRBD or a lock manager may continue without its lost peer");

  public static final Endpoint<WhatIfRequest, WhatIfAnswer> WHAT_IF =
      post(
          "/v1/what-if",
          WhatIfRequest.class,
          WhatIfAnswer.class,
          VIEWER,
          ANY_DOOR,
          "simulate the failure of nodes; changes nothing");

  public static final Endpoint<Queries.OfAudit, AuditPage> AUDIT =
      get(
          "/v1/audit",
          Queries.OfAudit.class,
          AuditPage.class,
          ADMIN,
          "a node's audit log: changes and denied requests");

  /** Not available in the console, where a session could otherwise renew itself forever. */
  public static final Endpoint<ConsoleRequest, ConsoleLink> CONSOLE =
      post(
          "/v1/console",
          ConsoleRequest.class,
          ConsoleLink.class,
          VIEWER,
          SOCKET_ONLY,
          "open the node's web console and return a login link for the caller");

  public static final Endpoint<Queries.All, ConsoleClosed> CLOSE_CONSOLE =
      post(
          "/v1/console/close",
          Queries.All.class,
          ConsoleClosed.class,
          OPERATOR,
          SOCKET_ONLY,
          "close the node's web console, and end all its login links and sessions");

  static {
    DECLARED.addAll(ConsoleEndpoints.ALL);
    DECLARED.addAll(VmEndpoints.ALL);
  }

  /** All endpoints in documentation order. Must be declared last, because it copies the list. */
  public static final List<Endpoint<?, ?>> ALL = List.copyOf(DECLARED);

  private Endpoints() {}

  private static <A> Endpoint<Queries.All, A> get(
      String path, Class<A> answer, AccessRole role, String purpose) {
    return get(path, Queries.All.class, answer, role, purpose);
  }

  /** Read-only endpoints are available on every listener. */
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

  /** True if the endpoint needs only the viewer role. */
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

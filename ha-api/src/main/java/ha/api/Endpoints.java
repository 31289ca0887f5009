package ha.api;

import static ha.api.Endpoint.Method.GET;
import static ha.api.Endpoint.Method.POST;

import ha.api.ConsoleMessages.ConsoleSetting;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.NodeConsole;
import ha.api.ConsoleMessages.TokenCreation;
import ha.api.ConsoleMessages.TokenInfo;
import ha.api.ConsoleMessages.TokenList;
import ha.api.ConsoleMessages.TokenRevocation;
import ha.api.UsageMessages.ClusterUsage;
import ha.api.UsageMessages.NodeUsage;
import ha.api.UsageMessages.OfNodeHistory;
import ha.api.UsageMessages.OfUsage;
import ha.api.UsageMessages.OfVmHistory;
import ha.api.UsageMessages.UsageHistory;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.BackupMessages.BackupQuery;
import ha.api.job.BackupMessages.CredentialOffer;
import ha.api.job.BackupMessages.CredentialReceipt;
import ha.api.job.BackupMessages.RepositoryReady;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.api.job.HostInventory;
import ha.api.job.ImageList;
import ha.api.job.JobActionTexts;
import ha.api.job.JobMessages;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.VmMessages.GuestReport;
import ha.api.job.VmMessages.OfGuest;
import ha.api.job.VmMessages.OfVm;
import ha.api.job.VmMessages.VmChoices;
import ha.api.job.VmMessages.VmDetails;
import ha.model.job.Job;
import ha.model.ledger.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All API endpoints. The client and the server share these declarations. The daemon's table {@code
 * Routes} adds the role and the handler of each one.
 */
public final class Endpoints {
  private static final List<Endpoint<?, ?>> DECLARED = new ArrayList<>();

  public static final Endpoint<Queries.All, Here> HERE =
      get("/v1/here", Here.class, "the name of the node that handles the request");

  public static final Endpoint<Queries.All, ClusterStatus> STATUS =
      get("/v1/status", ClusterStatus.class, "the current status of the cluster");

  public static final Endpoint<Queries.OfProgress, ProgressPage> PROGRESS =
      get(
          "/v1/progress",
          Queries.OfProgress.class,
          ProgressPage.class,
          "the progress events after a given position (cursor); the request can wait for new"
              + " events");

  public static final Endpoint<Queries.OfResource, Explanation> EXPLAIN =
      get(
          "/v1/explain",
          Queries.OfResource.class,
          Explanation.class,
          "the reasons for the state and placement of a resource or node");

  public static final Endpoint<Queries.All, SituationAnswer> SITUATION =
      get(
          "/v1/situation",
          SituationAnswer.class,
          "the scheduler's input: configuration, active overrides and resource states");

  public static final Endpoint<Queries.OfHistory, HistoryPage> HISTORY =
      get("/v1/history", Queries.OfHistory.class, HistoryPage.class, "the history events");

  public static final Endpoint<Queries.OfOutages, OutageReport> OUTAGES =
      get(
          "/v1/outages",
          Queries.OfOutages.class,
          OutageReport.class,
          "the outages and the availability of each service");
  public static final Endpoint<Queries.All, FenceHistory> FENCE_HISTORY =
      get("/v1/fence-history", FenceHistory.class, "the fence history");

  public static final Endpoint<Queries.OfNode, FenceChecks> FENCE_CHECKS =
      get(
          "/v1/fence-checks",
          Queries.OfNode.class,
          FenceChecks.class,
          "each member's latest check of a node's fence devices");

  public static final Endpoint<Queries.OfNode, LastEnd> WHY_REBOOTED =
      get(
          "/v1/why-rebooted",
          Queries.OfNode.class,
          LastEnd.class,
          "why a node last rebooted or its daemon last stopped");

  public static final Endpoint<Queries.OfNode, NodeFacts> NODE_FACTS =
      get(
          "/v1/node-facts",
          Queries.OfNode.class,
          NodeFacts.class,
          "a node's version, host details, latest log lines and black box (record of its last"
              + " events)");

  public static final Endpoint<Queries.OfNode, NodeCheckup> NODE_CHECKUP =
      get(
          "/v1/node-checkup",
          Queries.OfNode.class,
          NodeCheckup.class,
          "check a node's host for hactl doctor; changes nothing");

  public static final Endpoint<NodeNeeds, NodeLacks> NODE_LACKS =
      post(
          "/v1/node-lacks",
          NodeNeeds.class,
          NodeLacks.class,
          "check a node for missing prerequisites of resources, such as a program or a user");

  public static final Endpoint<Queries.OfNode, Here> RESTART_DAEMON =
      post(
          "/v1/restart-daemon",
          Queries.OfNode.class,
          Here.class,
          "restart a node's daemon while its resources keep running; requires maintenance mode");

  public static final Endpoint<SecretRequest, NodeSecrets> NODE_SECRETS =
      post(
          "/v1/node-secrets",
          SecretRequest.class,
          NodeSecrets.class,
          "run one step of a key or password change on a node");

  public static final Endpoint<KeyRenewal, KeyRenewed> RENEW_KEY =
      post(
          "/v1/key/renew",
          KeyRenewal.class,
          KeyRenewed.class,
          "rotate the cluster key; returns when all nodes have the new key");

  public static final Endpoint<Queries.All, NodeKeyList> NODE_KEYS =
      get(
          "/v1/node-keys",
          NodeKeyList.class,
          "the public keys of the nodes, as known to the node that handles the request");

  public static final Endpoint<KeyAcceptance, NodeKeyList> ACCEPT_KEY =
      post(
          "/v1/key/accept",
          KeyAcceptance.class,
          NodeKeyList.class,
          "accept the new key of a reinstalled node on all nodes");

  public static final Endpoint<FencePasswordChange, FencePasswordChanged> FENCE_PASSWORD =
      post(
          "/v1/fence-password",
          FencePasswordChange.class,
          FencePasswordChanged.class,
          "test a new password of a fence device and store it on all nodes");

  public static final Endpoint<Queries.OfNode, NodeAlerts> NODE_ALERTS =
      get(
          "/v1/node-alerts",
          Queries.OfNode.class,
          NodeAlerts.class,
          "a node's alert recipients, queued alerts and latest delivery results");

  public static final Endpoint<AlertTest, NodeAlerts> TEST_ALERTS =
      post(
          "/v1/node-alerts/test",
          AlertTest.class,
          NodeAlerts.class,
          "send a test alert from a node; returns the delivery results");

  public static final Endpoint<MailSetup, MailTested> SET_UP_MAIL =
      post(
          "/v1/alerts/mail-setup",
          MailSetup.class,
          MailTested.class,
          "test a mail server from all nodes, and store its password and certificates on them");

  public static final Endpoint<Mailboxes, Mailboxes> SHARE_ALERTS =
      post(
          "/v1/node-alerts/share",
          Mailboxes.class,
          Mailboxes.class,
          "exchange the lists of sent and queued alerts");

  public static final Endpoint<AlertRelay, Here> RELAY_ALERTS =
      post(
          "/v1/node-alerts/relay",
          AlertRelay.class,
          Here.class,
          "deliver an alert for a node that cannot reach the recipient");

  public static final Endpoint<Queries.All, MetricFacts> METRIC_FACTS =
      get(
          "/v1/metric-facts",
          MetricFacts.class,
          "additional data for metrics, not included in the cluster status");

  public static final Endpoint<Queries.All, NodeAttributes> ATTRIBUTES =
      get(
          "/v1/attributes",
          NodeAttributes.class,
          "the node attributes, such as replica state, connectivity and health");

  public static final Endpoint<Queries.All, ReplicatedVolumes> VOLUMES =
      get(
          "/v1/volumes",
          ReplicatedVolumes.class,
          "the members that have an up-to-date replica of each volume");

  public static final Endpoint<Queries.All, ManagedVolumeList> MANAGED_VOLUMES =
      get(
          "/v1/managed-volumes",
          ManagedVolumeList.class,
          "the volumes that the cluster has created");

  public static final Endpoint<Queries.All, ImageList> IMAGES =
      get("/v1/images", ImageList.class, "the ISOs and disk images in the image library");

  public static final Endpoint<Queries.All, JobList> JOBS =
      get("/v1/jobs", JobList.class, "the active jobs and the latest finished jobs");

  public static final Endpoint<JobRequest, JobAnswer> START_JOB =
      post(
          "/v1/jobs/start",
          JobRequest.class,
          JobAnswer.class,
          "check the nodes, plan a job, and start it unless this is a dry run");

  public static final Endpoint<JobCancel, Job> CANCEL_JOB =
      post("/v1/jobs/cancel", JobCancel.class, Job.class, "cancel a job");

  public static final Endpoint<JobSubmission, JobAnswer> SUBMIT_JOB =
      post(
          "/v1/jobs/submit",
          JobSubmission.class,
          JobAnswer.class,
          "plan a job from the nodes' inventories");

  public static final Endpoint<StepReport, StepReply> REPORT_STEP =
      post(
          "/v1/jobs/report",
          StepReport.class,
          StepReply.class,
          "report the state of a job's step to the leader");

  public static final Endpoint<HostInventory.InventoryQuery, HostInventory> NODE_STORAGE =
      post(
          "/v1/node-storage",
          HostInventory.InventoryQuery.class,
          HostInventory.class,
          "a node's volume groups, DRBD resources and ports");

  public static final Endpoint<Queries.All, BackupList> BACKUPS =
      get("/v1/backups", BackupList.class, "the complete backups in the repository");

  public static final Endpoint<BackupQuery, BackupDescription> BACKUP_MANIFEST =
      get(
          "/v1/backups/manifest",
          BackupQuery.class,
          BackupDescription.class,
          "the manifest of one backup");

  public static final Endpoint<RepositorySetup, RepositoryReady> SET_UP_BACKUP =
      post(
          "/v1/backups/setup",
          RepositorySetup.class,
          RepositoryReady.class,
          "open or create a backup repository, and store its credentials on all servers");

  public static final Endpoint<CredentialOffer, CredentialReceipt> NODE_BACKUP_CREDENTIALS =
      post(
          "/v1/node-backup-credentials",
          CredentialOffer.class,
          CredentialReceipt.class,
          "test and store the credentials of a backup repository on a node");

  public static final Endpoint<Queries.All, Dependencies> DEPENDENCIES =
      get("/v1/dependencies", Dependencies.class, "the dependencies between resources");

  public static final Endpoint<Queries.OfRevision, Revision> CONFIG =
      get(
          "/v1/config",
          Queries.OfRevision.class,
          Revision.class,
          "the text of a configuration revision");

  public static final Endpoint<Queries.All, ConfigRevisions> CONFIG_REVISIONS =
      get(
          "/v1/config/revisions",
          ConfigRevisions.class,
          "the configuration revisions, with author, time and reason");

  public static final Endpoint<ApplyRequest, ApplyAnswer> APPLY =
      post(
          "/v1/config/apply",
          ApplyRequest.class,
          ApplyAnswer.class,
          "check a configuration, return the diff and the plan, and apply it unless this is a dry"
              + " run");

  public static final Endpoint<OrderRequest, PlanSummary> PREVIEW =
      post(
          "/v1/orders/preview",
          OrderRequest.class,
          PlanSummary.class,
          "the actions that a request would cause; changes nothing");

  public static final Endpoint<OrderRequest, OrderAccepted> ORDER =
      post(
          "/v1/orders",
          OrderRequest.class,
          OrderAccepted.class,
          "submit a request, such as a move or a standby; returns when it is recorded");

  public static final Endpoint<FencePeerRequest, FencePeerAnswer> FENCE_PEER =
      post(
          "/v1/fence-peer",
          FencePeerRequest.class,
          FencePeerAnswer.class,
          "ask whether DRBD or a lock manager may continue without its lost peer");

  public static final Endpoint<WhatIfRequest, WhatIfAnswer> WHAT_IF =
      post(
          "/v1/what-if",
          WhatIfRequest.class,
          WhatIfAnswer.class,
          "simulate the failure of nodes; changes nothing");

  public static final Endpoint<Queries.OfAudit, AuditPage> AUDIT =
      get(
          "/v1/audit",
          Queries.OfAudit.class,
          AuditPage.class,
          "a node's audit log: changes and denied requests");

  public static final Endpoint<ConsoleRequest, ConsoleLink> CONSOLE =
      post(
          "/v1/console",
          ConsoleRequest.class,
          ConsoleLink.class,
          "open the node's web console and return a login link for the caller");

  public static final Endpoint<Queries.All, ConsoleClosed> CLOSE_CONSOLE =
      post(
          "/v1/console/close",
          Queries.All.class,
          ConsoleClosed.class,
          "close the node's web console, and end all its login links and sessions");

  public static final Endpoint<ConsoleSwitch, ConsoleSetting> ENABLE_CONSOLE =
      post(
          "/v1/console/enable",
          ConsoleSwitch.class,
          ConsoleSetting.class,
          "keep the web console open on all servers, or open it only on request");

  public static final Endpoint<Queries.OfNode, NodeConsole> NODE_CONSOLE =
      get(
          "/v1/node-console",
          Queries.OfNode.class,
          NodeConsole.class,
          "the addresses and the certificate fingerprint of a node's web console");

  public static final Endpoint<Queries.All, TokenList> TOKENS =
      get(
          "/v1/tokens",
          Queries.All.class,
          TokenList.class,
          "the tokens, without their secrets and hashes");

  public static final Endpoint<TokenCreation, TokenInfo> CREATE_TOKEN =
      post(
          "/v1/tokens/create",
          TokenCreation.class,
          TokenInfo.class,
          "create a token from the hash of its secret");

  public static final Endpoint<TokenRevocation, TokenInfo> REVOKE_TOKEN =
      post(
          "/v1/tokens/revoke",
          TokenRevocation.class,
          TokenInfo.class,
          "revoke a token, and end its sessions");

  public static final Endpoint<Queries.All, OpenApiDocument> OPENAPI =
      get(
          "/v1/openapi",
          Queries.All.class,
          OpenApiDocument.class,
          "the OpenAPI description of this API");

  public static final Endpoint<OfVm, VmDetails> VM_DETAILS =
      get(
          "/v1/vms/details",
          OfVm.class,
          VmDetails.class,
          "a VM's sizes, disks, networks, settings and pending changes");

  public static final Endpoint<Queries.All, VmChoices> VM_CHOICES =
      get(
          "/v1/vms/choices",
          Queries.All.class,
          VmChoices.class,
          "the hypervisors, bridges, volume groups and file systems for a new VM");

  public static final Endpoint<OfGuest, GuestReport> NODE_GUEST =
      get(
          "/v1/node-guest",
          OfGuest.class,
          GuestReport.class,
          "the IP addresses and the load of a VM that runs on a node");

  public static final Endpoint<Queries.All, JobActionTexts> JOB_ACTIONS =
      get(
          "/v1/jobs/actions",
          Queries.All.class,
          JobActionTexts.class,
          "the sentences that describe the steps of jobs");

  public static final Endpoint<JobMessages.OfJob, Job> JOB =
      get("/v1/jobs/details", JobMessages.OfJob.class, Job.class, "one job");
  public static final Endpoint<Queries.All, VmList> VMS =
      get("/v1/vms", VmList.class, "the state, sizes and replication of each VM");
  public static final Endpoint<MigrationBaseline, MigrationBaseline.MigrationResult>
      CHECK_MIGRATIONS =
          post(
              "/v1/migrations/check",
              MigrationBaseline.class,
              MigrationBaseline.MigrationResult.class,
              "find the live migrations that ended in a restart; changes nothing");
  public static final Endpoint<Queries.All, ClusterUsage> USAGE =
      get("/v1/usage", ClusterUsage.class, "the load and the free capacity of all servers");
  public static final Endpoint<OfVmHistory, UsageHistory> VM_USAGE_HISTORY =
      get("/v1/usage/history", OfVmHistory.class, UsageHistory.class, "a VM's past load");
  public static final Endpoint<OfUsage, NodeUsage> NODE_USAGE =
      get("/v1/node-usage", OfUsage.class, NodeUsage.class, "the load of one server and its VMs");
  public static final Endpoint<OfNodeHistory, UsageHistory> NODE_USAGE_HISTORY =
      get(
          "/v1/node-usage/history",
          OfNodeHistory.class,
          UsageHistory.class,
          "a server's past load");

  /** All endpoints in documentation order. Must be declared last, because it copies the list. */
  public static final List<Endpoint<?, ?>> ALL = List.copyOf(DECLARED);

  /** Only daemons call these, so they may change with any format, and the reference omits them. */
  public static final List<Endpoint<?, ?>> INTERNAL =
      List.of(
          NODE_SECRETS,
          SHARE_ALERTS,
          RELAY_ALERTS,
          SUBMIT_JOB,
          REPORT_STEP,
          NODE_STORAGE,
          NODE_BACKUP_CREDENTIALS);

  private Endpoints() {}

  private static <A> Endpoint<Queries.All, A> get(String path, Class<A> answer, String purpose) {
    return get(path, Queries.All.class, answer, purpose);
  }

  private static <Q extends Record, A> Endpoint<Q, A> get(
      String path, Class<Q> query, Class<A> answer, String purpose) {
    return declare(new Endpoint<>(GET, path, query, answer, purpose));
  }

  private static <Q extends Record, A> Endpoint<Q, A> post(
      String path, Class<Q> body, Class<A> answer, String purpose) {
    return declare(new Endpoint<>(POST, path, body, answer, purpose));
  }

  private static <Q extends Record, A> Endpoint<Q, A> declare(Endpoint<Q, A> endpoint) {
    DECLARED.add(endpoint);
    return endpoint;
  }

  /** The endpoint of a request line. */
  public static Optional<Endpoint<?, ?>> find(String method, String path) {
    return ALL.stream()
        .filter(e -> e.method().name().equals(method) && e.path().equals(path))
        .findFirst();
  }
}

package ha.cli.setup;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeCheckup;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.cli.Context;
import ha.cli.Session;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.NodeDefinition;
import ha.model.definition.PairTopology;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import ha.setup.ClusterYaml;
import ha.setup.Dialogue;
import ha.setup.NasTieBreaker;
import ha.setup.SetupFailure;
import ha.setup.WatchdogLevel;
import ha.setup.WitnessAdmission;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import ha.setup.preflight.SoftdogFence;
import ha.setup.preflight.TieBreakerLinks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Brings a witness or a NAS and the watchdogs into service. Each step can be repeated. */
record TieBreakerSetup(
    Context context, Dialogue dialogue, ClusterYaml cluster, boolean allowsSoftdog) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  static boolean hasOnlineWitness(ClusterStatus status) {
    return status.quorum().held()
        && status.nodes().stream()
            .anyMatch(node ->
                status.witnesses().contains(node.name()) && node.standing() == Standing.MEMBER);
  }

  /**
   * Adds the witness and waits for it. A new one that cannot vote is removed again, because each
   * server would depend on the other for quorum.
   */
  void admit(WitnessAdmission admission) throws SetupFailure {
    Definitions before = new Session(context).definitions();
    String name = admission.applicant().facts().name();
    try {
      admission.admit();
      if (!await(name + " is online", TieBreakerSetup::hasOnlineWitness)) {
        throw new SetupFailure(
            SetupCode.CLUSTER_NOT_FORMED,
            "the witness " + name + " did not come online",
            "open UDP port %d between it and both servers; on %s, run 'systemctl disable --now had' and delete /var/lib/had"
                .formatted(before.cluster().port(), name));
      }
    } catch (SetupFailure e) {
      if (before.witnesses().isEmpty()) {
        admission.undo();
      }
      throw e;
    }
  }

  /** Adds the fallback fencing level, and waits until every server has armed its watchdog. */
  void armWatchdogs() throws SetupFailure {
    dialogue.well("The witness is online");
    String before = cluster.read();
    cluster.change("fence by watchdog", WatchdogLevel::addTo);
    if (!await(
        "the servers have armed their watchdogs",
        status -> unarmed(status, DeviceTrait.WATCHDOG).isEmpty())) {
      throw new SetupFailure(
          SetupCode.WATCHDOG_UNAVAILABLE,
          "no watchdog is armed on "
              + Phrases.all(unarmed(new Session(context).status(), DeviceTrait.WATCHDOG))
              + ", so a power loss there still needs 'hactl fence confirm'",
          "fix the cause that 'journalctl -u had -g watchdog' shows there; then run: hactl init"
              + " --witness");
    }
    checkSoftdogs(before, () -> {});
    reportReady();
  }

  /**
   * Adds or replaces the fence disk, and waits until each server can fence the other one through
   * it.
   */
  void useNas(NasTieBreaker nas) throws SetupFailure {
    warnAboutLinks();
    String before = cluster.read();
    Optional<NasTieBreaker.NewFenceDisk> file = nas.addTo(cluster, context.now());
    if (!await(
        "the servers have mounted the share and armed their watchdogs",
        status ->
            unarmed(status, DeviceTrait.MESSAGE_DISK).isEmpty() && !awaitsResumption(status))) {
      throw new SetupFailure(
          SetupCode.NAS_UNUSABLE,
          "a server cannot use "
              + nas.share()
              + " or its watchdog, so a power loss still needs a person",
          "on both servers, fix the cause that journalctl -u had -g 'fence disk|watchdog' shows;"
              + " then repeat the command");
    }
    Optional<NfsShare> replaced = file.flatMap(NasTieBreaker.NewFenceDisk::replaced);
    if (replaced.isPresent()) {
      softdogs().forEach(dialogue::concern); // The watchdogs were accepted with the old NAS.
      adviseOnBackups(replaced.get(), nas.share());
    } else {
      checkSoftdogs(
          before,
          () -> file.flatMap(added -> nas.delete(added.name())).ifPresent(dialogue::concern));
    }
    reportReady();
  }

  /** A suspension cannot end in maintenance mode, or without the other server. */
  private static boolean awaitsResumption(ClusterStatus status) {
    return status.quorum().suspendsTieBreaker() && !status.maintenance() && areAllOnline(status);
  }

  private static boolean areAllOnline(ClusterStatus status) {
    return status.nodes().stream().allMatch(node -> node.standing() == Standing.MEMBER);
  }

  private void adviseOnBackups(NfsShare old, NfsShare next) {
    if (new Session(context)
        .definitions()
        .backup()
        .filter(backup -> backup.repository().share().equals(Optional.of(old)))
        .isPresent()) {
      dialogue.say(
          "The backups were on the old NAS too. To continue them on the new one, run: "
              + Fix.hactl("vm", "backup", "setup", "nfs:" + next).text());
    }
  }

  void warnAboutLinks() {
    TieBreakerLinks.check(new Session(context).definitions()).ifPresent(dialogue::concern);
  }

  private List<NodeName> serversWithoutPowerLevel() {
    Definitions definitions = new Session(context).definitions();
    return PairTopology.servers(definitions).stream()
        .filter(node -> !PairTopology.hasPowerLevel(definitions, node))
        .map(NodeDefinition::name)
        .toList();
  }

  /** Each server's daemon knows which watchdog it has armed. No answer may mean softdog. */
  private List<PreflightIssue> softdogs() {
    return serversWithoutPowerLevel().stream().flatMap(node -> softdog(node).stream()).toList();
  }

  private Optional<PreflightIssue> softdog(NodeName node) {
    Optional<NodeCheckup> checkup =
        new Session(context)
            .attempt(Endpoints.NODE_CHECKUP, new Queries.OfNode(node), NodeCheckup.TIMEOUT)
            .done();
    if (checkup.isEmpty()) {
      return Optional.of(SoftdogFence.unknown(node.value()));
    }
    return checkup.get().findings().stream()
        .filter(finding -> finding.code().equals(SetupCode.SOFTDOG_ONLY_FENCE.code()))
        .findFirst()
        .map(_ -> SoftdogFence.finding(node.value()));
  }

  private void checkSoftdogs(String before, Runnable afterRollback) throws SetupFailure {
    // A daemon falls back to softdog if the hardware watchdog turns out to be unusable.
    List<PreflightIssue> softdogs = softdogs();
    if (!softdogs.isEmpty() && !allowsSoftdog) {
      cluster.change(
          "softdog was not accepted as the only fence",
          text -> WatchdogLevel.removeAddedSince(before, text));
      afterRollback.run();
      throw new SetupFailure(SoftdogFence.refusal(softdogs.getFirst()));
    }
    softdogs.forEach(dialogue::concern);
  }

  private void reportReady() {
    if (!serversWithoutPowerLevel().isEmpty()) {
      dialogue.say(
          "Without a BMC or a switched outlet, a failover needs the NAS or the witness. While that"
              + " is unreachable, the VMs of a failed server wait for your confirmation, and those"
              + " of the other server continue.");
    }
    if (areAllOnline(new Session(context).status())) {
      dialogue.well(
          "Watchdog fencing is ready: a server that loses power fails over automatically");
    } else {
      dialogue.say("To check the watchdogs, run this command again when all servers are online.");
    }
  }

  /** A lone server has no peer that could check its devices. */
  private static List<NodeName> unarmed(ClusterStatus status, DeviceTrait kind) {
    List<NodeStatus> servers =
        status.nodes().stream()
            .filter(node ->
                node.standing() == Standing.MEMBER && !status.witnesses().contains(node.name()))
            .toList();
    return servers.stream()
        .filter(node ->
            servers.size() > 1
                && node.fenceDevices().stream()
                    .noneMatch(device ->
                        kind.appliesTo(device.agent())
                            && device.state() == NodeStatus.CheckState.OK))
        .map(NodeStatus::name)
        .toList();
  }

  private boolean await(String goal, Predicate<ClusterStatus> condition) {
    dialogue.say("Waiting up to " + TIMEOUT.toSeconds() + " s until " + goal);
    Session session = new Session(context);
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (session.attempt(Endpoints.STATUS).done().filter(condition).isEmpty()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
    return true;
  }
}

package ha.setup.doctor;

import static ha.setup.doctor.OutcomeCause.CONTINUES_ALONE;
import static ha.setup.doctor.OutcomeCause.DAEMON_NOT_RESTARTED;
import static ha.setup.doctor.OutcomeCause.DAEMON_RESTARTS;
import static ha.setup.doctor.OutcomeCause.DISK_HANGS;
import static ha.setup.doctor.OutcomeCause.FAILOVER;
import static ha.setup.doctor.OutcomeCause.FENCE_UNCHECKED;
import static ha.setup.doctor.OutcomeCause.FENCING_DISABLED;
import static ha.setup.doctor.OutcomeCause.FROZEN;
import static ha.setup.doctor.OutcomeCause.HOST_UNCHECKED;
import static ha.setup.doctor.OutcomeCause.LAST_LINK;
import static ha.setup.doctor.OutcomeCause.LIVE_MIGRATION;
import static ha.setup.doctor.OutcomeCause.MAINTENANCE;
import static ha.setup.doctor.OutcomeCause.NETWORK_UNKNOWN;
import static ha.setup.doctor.OutcomeCause.NO_QUORUM_NOW;
import static ha.setup.doctor.OutcomeCause.NO_RESTART_GRACE;
import static ha.setup.doctor.OutcomeCause.NO_SPARE_SERVER;
import static ha.setup.doctor.OutcomeCause.NO_TAKEOVER_WINDOW;
import static ha.setup.doctor.OutcomeCause.PEER_DISK;
import static ha.setup.doctor.OutcomeCause.PEER_DISK_UNMONITORED;
import static ha.setup.doctor.OutcomeCause.QUORUM_LOST;
import static ha.setup.doctor.OutcomeCause.REPLICATION_SHARES_UPLINK;
import static ha.setup.doctor.OutcomeCause.REPLICATION_STOPS;
import static ha.setup.doctor.OutcomeCause.RESTART_RACE;
import static ha.setup.doctor.OutcomeCause.STORAGE_UNKNOWN;
import static ha.setup.doctor.OutcomeCause.SURVIVOR_RESTARTED;
import static ha.setup.doctor.OutcomeCause.UNAFFECTED;
import static ha.setup.doctor.OutcomeCause.UPGRADE_INCOMPLETE;

import ha.api.NodeStatus;
import ha.api.NodeStatus.LinkState;
import ha.api.Replica;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.definition.DeviceTrait;
import ha.model.definition.HangingDiskTimeout;
import ha.model.definition.RestartGraceSettings;
import ha.model.definition.TakeoverWindow;
import ha.model.hardware.HardwareSettings;
import ha.model.snapshot.Standing;
import ha.setup.doctor.FailurePrediction.FailedPart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Predicts the effect of each single failure from the configuration and the current status. */
public final class FailurePredictor {
  private final PredictionFacts facts;
  private final NodeName node;
  private final FailoverObstacles obstacles;

  private FailurePredictor(PredictionFacts facts, NodeStatus node) {
    this.facts = facts;
    this.node = node.name();
    this.obstacles = new FailoverObstacles(facts, node);
  }

  /** One prediction for each part of each online node. Empty without VMs and volumes. */
  public static List<FailurePrediction> predict(PredictionFacts facts) {
    if (facts.vms().isEmpty() && Replica.all(facts.attributes()).isEmpty()) {
      return List.of();
    }
    return facts
        .online()
        .flatMap(node -> new FailurePredictor(facts, node).parts().stream())
        .sorted(
            Comparator.comparing(FailurePrediction::part)
                .thenComparing(one -> one.link().orElse(0)))
        .toList();
  }

  private List<FailurePrediction> parts() {
    if (facts.status().witnesses().contains(node)) {
      return List.of(witness());
    }
    List<FailurePrediction> all =
        new ArrayList<>(
            List.of(
                loss(FailedPart.SERVER),
                loss(FailedPart.MAINS_POWER),
                disk(),
                hangingDisk(),
                daemon()));
    if (obstacles.node().fenceDevices().stream()
        .anyMatch(device -> DeviceTrait.SHARES_POWER.appliesTo(device.agent()))) {
      all.add(result(FailedPart.BMC, UNAFFECTED, UNAFFECTED));
    }
    List<String> networks = new ArrayList<>(facts.uplinks(node).networks().keySet());
    for (int number = 0; number < facts.links(node).size(); number++) {
      Optional<String> name = facts.interfaceOf(node, number);
      name.ifPresent(networks::remove);
      all.add(link(number, name).ofCable(FailedPart.LINK, Optional.of(number), name));
    }
    for (String network : networks) {
      all.add(
          result(FailedPart.UPLINK, obstacles.migration(network), UNAFFECTED)
              .ofCable(FailedPart.UPLINK, Optional.empty(), Optional.of(network)));
    }
    return List.copyOf(all);
  }

  private FailurePrediction result(FailedPart part, OutcomeCause own, OutcomeCause others) {
    return facts.status().quorum().held()
        ? FailurePrediction.of(part, node, own, others)
        : FailurePrediction.of(part, node, NO_QUORUM_NOW, NO_QUORUM_NOW);
  }

  private boolean isAlone() {
    return facts.peers(node).findAny().isEmpty();
  }

  private FailurePrediction loss(FailedPart part) {
    if (isAlone()) {
      return result(part, NO_SPARE_SERVER, UNAFFECTED);
    }
    if (!facts.hasQuorumWithout(node)) {
      return result(part, QUORUM_LOST, QUORUM_LOST);
    }
    OutcomeCause fencing = obstacles.fencing(part != FailedPart.MAINS_POWER);
    return result(
        part,
        FAILOVER.orWorse(fencing).orWorse(obstacles.placement()),
        survivors(fencing).orWorse(obstacles.otherData()));
  }

  /** DRBD on the other servers suspends its writes until this node can no longer take over. */
  private OutcomeCause survivors(OutcomeCause fencing) {
    if (fencing == UNAFFECTED || !obstacles.isReplicating()) {
      return UNAFFECTED;
    }
    if (fencing == MAINTENANCE || fencing == FENCING_DISABLED) {
      return fencing;
    }
    if (!facts.isPair(node) && !facts.isUpgrading() && !obstacles.hasTwoPrimaries()) {
      return UNAFFECTED; // The majority commits the outdated mark.
    }
    boolean windowApplies =
        TakeoverWindow.applies(facts.definitions(), facts.toleratedFallback())
            && !obstacles.hasTwoPrimaries();
    if (windowApplies
        && TakeoverWindow.of(facts.definitions(), facts.toleratedFallback()).isPresent()) {
      return CONTINUES_ALONE;
    }
    if (fencing == FENCE_UNCHECKED) {
      return fencing;
    }
    return windowApplies ? NO_TAKEOVER_WINDOW : FROZEN;
  }

  private FailurePrediction disk() {
    OutcomeCause best =
        HardwareSettings.of(facts.definitions()).monitoring() ? PEER_DISK : PEER_DISK_UNMONITORED;
    return result(
        FailedPart.DISK,
        obstacles.hasReplicas() ? best.orWorse(obstacles.ownData()) : STORAGE_UNKNOWN,
        obstacles.otherData());
  }

  /** DRBD disconnects a Secondary whose disk hangs, but a Primary waits for its own disk. */
  private FailurePrediction hangingDisk() {
    OutcomeCause own =
        HangingDiskTimeout.of(facts.definitions()).isEmpty()
            ? DISK_HANGS
            : OutcomeCause.HANGING_DISK_FENCED.orWorse(loss(FailedPart.SERVER).cause());
    return result(
        FailedPart.HANGING_DISK,
        obstacles.hasReplicas() ? own : STORAGE_UNKNOWN,
        obstacles.otherData());
  }

  private FailurePrediction daemon() {
    FailedPart part = FailedPart.DAEMON;
    if (!facts.checkups().containsKey(node)) {
      return result(part, HOST_UNCHECKED, HOST_UNCHECKED);
    }
    boolean restarts = !obstacles.hasFinding(DoctorCode.DAEMON_NOT_A_SERVICE);
    if (isAlone()) {
      return result(part, restarts ? DAEMON_RESTARTS : NO_SPARE_SERVER, UNAFFECTED);
    }
    if (!facts.hasQuorumWithout(node)) {
      OutcomeCause all = restarts ? RESTART_RACE : QUORUM_LOST;
      return result(part, all, all);
    }
    if (restarts && !RestartGraceSettings.of(facts.definitions()).period().isZero()) {
      // One of two nodes gets no grace period while it is idle, so its disks become unavailable.
      OutcomeCause others = facts.isPair(node) ? obstacles.otherData() : UNAFFECTED;
      return result(part, facts.isUpgrading() ? UPGRADE_INCOMPLETE : DAEMON_RESTARTS, others);
    }
    if (obstacles.fencing(true) != UNAFFECTED) {
      return result(part, RESTART_RACE, UNAFFECTED);
    }
    OutcomeCause fenced = restarts ? NO_RESTART_GRACE : DAEMON_NOT_RESTARTED;
    return result(part, fenced.orWorse(obstacles.placement()), obstacles.otherData());
  }

  private FailurePrediction link(int number, Optional<String> name) {
    boolean replicates = facts.replicationAddresses().contains(facts.links(node).get(number));
    if ((!isAlone() && !hasOtherLink(number)) || (replicates && obstacles.hasTwoPrimaries())) {
      return split();
    }
    Set<String> networks = facts.uplinks(node).networks().keySet();
    OutcomeCause own = name.filter(networks::contains).map(obstacles::migration).orElse(UNAFFECTED);
    // By convention, the first link is the LAN.
    if (number == 0 && (name.isEmpty() || networks.isEmpty()) && !facts.vms().isEmpty()) {
      own = NETWORK_UNKNOWN;
    }
    if (replicates) {
      boolean mayMigrate =
          own == LIVE_MIGRATION
              || own == OutcomeCause.FAILOVER_UNCHECKED
              || own == UPGRADE_INCOMPLETE;
      return result(
          FailedPart.LINK,
          REPLICATION_STOPS
              .orWorse(mayMigrate ? REPLICATION_SHARES_UPLINK : own)
              .orWorse(obstacles.localData(true)),
          REPLICATION_STOPS.orWorse(obstacles.localData(false)));
    }
    // The cluster does not know the link of a volume that was set up manually.
    boolean mayReplicate = facts.replicationAddresses().isEmpty() && obstacles.hasReplicas();
    return result(
        FailedPart.LINK, own == LIVE_MIGRATION && mayReplicate ? STORAGE_UNKNOWN : own, UNAFFECTED);
  }

  /** Either side can be the one that is fenced. */
  private FailurePrediction split() {
    OutcomeCause worst =
        facts
            .servers()
            .map(server -> new FailurePredictor(facts, server).loss(FailedPart.SERVER).cause())
            .reduce(LAST_LINK, OutcomeCause::orWorse);
    return result(FailedPart.LINK, worst, worst);
  }

  /** The status has the links between the answering node and each other node. */
  private boolean hasOtherLink(int number) {
    NodeName viewer = facts.status().answeredBy();
    return facts
        .peers(viewer)
        .filter(server -> node.equals(viewer) || server.name().equals(node))
        .allMatch(server ->
            server.links().stream()
                .anyMatch(link -> link.number() != number && link.state() == LinkState.UP));
  }

  private FailurePrediction witness() {
    boolean othersAreOff =
        facts.status().nodes().stream()
            .allMatch(other -> other.standing() == Standing.MEMBER || isOff(other));
    OutcomeCause all = QUORUM_LOST;
    if (facts.hasQuorumWithout(node)) {
      all = UNAFFECTED;
    } else if (othersAreOff
        && facts.definitions().cluster().lastMan()
        && facts
            .servers()
            .anyMatch(server ->
                Electorate.of(facts.definitions()).otherBesideWitness(server.name()).isPresent())) {
      all = facts.isUpgrading() ? UPGRADE_INCOMPLETE : survivor();
    }
    return result(FailedPart.WITNESS, all, all);
  }

  /**
   * Only a server that has been online since before its peer went off is sure to have quorum alone.
   */
  private OutcomeCause survivor() {
    Optional<Instant> joined = facts.servers().findFirst().flatMap(NodeStatus::since);
    boolean sawPeerGo =
        facts.status().nodes().stream()
            .filter(FailurePredictor::isOff)
            .flatMap(other -> other.since().stream())
            .anyMatch(off -> joined.filter(off::isAfter).isPresent());
    return sawPeerGo ? UNAFFECTED : SURVIVOR_RESTARTED;
  }

  private static boolean isOff(NodeStatus node) {
    return node.standing() == Standing.FENCED
        || (node.standing() == Standing.LEFT && node.keeps().isEmpty());
  }
}

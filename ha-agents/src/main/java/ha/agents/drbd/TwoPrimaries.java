package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.host.drbd.DrbdState;
import ha.model.definition.MigrationVolumes;
import ha.model.snapshot.Standing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows two primaries for a live migration, and disallows them afterward. DRBD passes the option
 * on to a connected peer, and refuses to disallow while both sides are Primary. Any monitor can
 * therefore try to disallow, without knowing whether a migration is in progress.
 */
record TwoPrimaries(AgentCall call, Drbd drbd) {
  private static final Logger LOG = LoggerFactory.getLogger(TwoPrimaries.class);

  /** Does nothing unless this promotion prepares a migration from a connected Primary. */
  AgentResult allowForMigration(DrbdState state) throws InterruptedException {
    return call.environment().containsKey(MigrationVolumes.BESIDE_SOURCE) && state.hasPrimaryPeer()
        ? drbd.allowTwoPrimaries(true)
        : AgentResult.OK;
  }

  /**
   * Whether a promotion for a migration is cut off from a source that is still running. It must not
   * wait for the link: the source suspends its I/O meanwhile, and soon has this node fenced.
   */
  boolean hasLostSource(DrbdState state, DrbdPeers peers) {
    return call.environment().containsKey(MigrationVolumes.BESIDE_SOURCE)
        && peers.apart(state).values().stream()
            .anyMatch(source -> source == Standing.MEMBER || source == Standing.LEAVING);
  }

  /** Also needed after losing the peer: it boots without the option, and could not reconnect. */
  void disallowIfUnused(DrbdState state) throws InterruptedException {
    boolean temporary =
        call.environment().containsKey(MigrationVolumes.ENABLED)
            && "1".equals(call.environment().get("OCF_RESKEY_CRM_meta_promoted_max"));
    // A probe also runs in maintenance mode, where nothing may be changed.
    boolean probe = call.operation() == Operation.MONITOR && call.interval().isZero();
    boolean inUse = state.isPrimary() && state.hasPrimaryPeer();
    if (temporary && !probe && !inUse && drbd.allowsTwoPrimaries()) {
      AgentResult result = drbd.allowTwoPrimaries(false);
      if (!(result instanceof AgentResult.Ok)) {
        LOG.warn(
            "{} still allows two primaries; the next monitor retries: {}",
            state.resource(),
            result.reason());
      }
    }
  }
}

/**
 * Membership, leader election and log replication, as one deterministic state machine per node. It
 * uses no threads, clocks, files or random numbers. {@code docs/development/membership-protocol.md}
 * describes the protocol.
 *
 * <p>Start with {@link ha.membership.agreement.Agreement}. {@code FailureDetector} tracks
 * heartbeats, and {@code Election} decides when to propose a term. {@code LeaderTerm} runs a
 * proposal and then leads the term. {@code TermRole} is the node's state in a term, and {@code
 * ReplicatedLog} is the log in memory. {@code TwoNodeQuorum} has the rules for two voters, and
 * {@code CleanShutdown} handles a clean shutdown.
 */
@NullMarked
package ha.membership.agreement;

import org.jspecify.annotations.NullMarked;

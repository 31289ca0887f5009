/**
 * Turns facts into operations: the deterministic half of the daemon.
 *
 * <p>{@link ha.daemon.controller.Controller} is one state machine with two sides. {@link
 * ha.daemon.controller.member.LocalNode} is what every member does: run what the leader orders, remember
 * it, report it. {@link ha.daemon.controller.leader.Leadership} is what only the leader does: gather the
 * reports into a snapshot, decide, and carry the plan out. No threads, clocks or I/O in here.
 *
 * <p>{@link ha.daemon.controller.event.CoreEvent} and {@link ha.daemon.controller.event.CoreEffect}, by which
 * the whole node is driven, are here too: most of them are the controller's own, and Java seals a
 * set of types within one package.
 */
@NullMarked
package ha.daemon.controller;

import org.jspecify.annotations.NullMarked;

/**
 * The controller: a deterministic state machine that turns the cluster state into resource
 * operations. It uses no threads, clocks or I/O.
 *
 * <p>{@link ha.core.controller.Controller} has two parts. {@link
 * ha.core.controller.member.LocalNode} runs on every member: it executes the leader's commands,
 * stores the results and reports them. {@link ha.core.controller.leader.Leadership} runs only on
 * the leader: it builds a snapshot from the reports, requests a plan and executes it.
 *
 * <p>{@link ha.core.controller.event.CoreEvent} and {@link ha.core.controller.event.CoreEffect} are
 * the inputs and outputs of the whole node. They share a package with the controller's own events
 * and effects, because a sealed type cannot span packages.
 */
@NullMarked
package ha.core.controller;

import org.jspecify.annotations.NullMarked;

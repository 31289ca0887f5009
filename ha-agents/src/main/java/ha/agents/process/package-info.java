/**
 * Agents for programs of the operator's.
 *
 * <p>{@code process} keeps one program running, without anything between it and the cluster. The
 * program outlives the daemon; a restarted daemon recognises it by number, start time and boot, and
 * goes on watching it.
 *
 * <p>{@code exec} runs any three commands that start, stop and look.
 */
@NullMarked
package ha.agents.process;

import org.jspecify.annotations.NullMarked;

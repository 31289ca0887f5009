/**
 * Agents that run the administrator's own programs.
 *
 * <p>{@code process} supervises one program directly. The program keeps running if the daemon
 * exits. A restarted daemon identifies it by process ID, start time and boot ID, and resumes
 * monitoring.
 *
 * <p>{@code exec} runs three configured commands for start, stop and monitor.
 */
@NullMarked
package ha.agents.process;

import org.jspecify.annotations.NullMarked;

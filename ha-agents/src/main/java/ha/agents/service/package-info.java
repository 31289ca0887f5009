/**
 * Agents for system services: systemd units ({@code systemd:UNIT}) and LSB init scripts ({@code
 * lsb:SCRIPT}).
 */
@NullMarked
package ha.agents.service;

import org.jspecify.annotations.NullMarked;

/**
 * The bridges to the services of the system: units of systemd, {@code systemd:UNIT}, and init
 * scripts of the Linux Standard Base, {@code lsb:SCRIPT}.
 */
@NullMarked
package ha.agents.service;

import org.jspecify.annotations.NullMarked;

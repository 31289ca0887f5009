/**
 * The search for the best placement of the typed VMs (ADR 15). It knows only sizes, choices and
 * rules. Servers, VMs and limits are indexes into the lists of a {@link ha.policy.vms.VmProblem}.
 */
@NullMarked
package ha.policy.vms;

import org.jspecify.annotations.NullMarked;

/** The leader's steps for VMs, and their edits of the configuration. */
@NullMarked
package ha.vm.job;

import org.jspecify.annotations.NullMarked;

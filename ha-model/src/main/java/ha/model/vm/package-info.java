/** The parts of a virtual machine that a job creates, as they are stored in the cluster state. */
@NullMarked
package ha.model.vm;

import org.jspecify.annotations.NullMarked;

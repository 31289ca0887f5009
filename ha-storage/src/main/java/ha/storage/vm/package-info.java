/** Generates the definition and the cloud-init files of a new virtual machine. */
@NullMarked
package ha.storage.vm;

import org.jspecify.annotations.NullMarked;

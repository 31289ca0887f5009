/** Reads and edits the XML of libvirt and of OVF descriptors. */
@NullMarked
package ha.model.xml;

import org.jspecify.annotations.NullMarked;

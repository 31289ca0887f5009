/** Renders typed VMs for libvirt and Xen, and compares them with running guests. */
@NullMarked
package ha.host.domain;

import org.jspecify.annotations.NullMarked;

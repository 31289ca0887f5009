package ha.model.vm;

import java.util.Locale;

/** The supported hypervisors. */
public enum HypervisorType {
  KVM,
  XEN,
  /** libvirt without hardware virtualization, which is fast enough only for trials. */
  QEMU;

  public static final String LIBVIRT_AGENT = "libvirt";
  public static final String XEN_AGENT = "xen";

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String agent() {
    return this == XEN ? XEN_AGENT : LIBVIRT_AGENT;
  }
}

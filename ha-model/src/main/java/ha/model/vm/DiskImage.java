package ha.model.vm;

import ha.model.NodeName;
import java.util.Locale;

/** A file or block device on one node whose content is copied to a new volume. */
public record DiskImage(NodeName node, String path, ImageFormat format) {
  /** The format is never guessed from the content, which a guest may have written. */
  public enum ImageFormat {
    RAW,
    QCOW2,
    VMDK,
    VHDX,
    VHD,
    VDI;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The name that {@code qemu-img} uses. */
    public String driver() {
      return this == VHD ? "vpc" : text();
    }
  }
}

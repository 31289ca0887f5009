package ha.model.vm;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file or block device on one node whose content is copied to a new volume.
 *
 * @param path in a request, it can be the name of a {@link LibraryImage}, which is on every node
 * @param member if the file is an OVA, the name of the image in it
 */
public record DiskImage(
    NodeName node,
    String path,
    ImageFormat format,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> member) {

  public DiskImage(NodeName node, String path, ImageFormat format) {
    this(node, path, format, Optional.empty());
  }

  /** The file on that node; empty if only another node has it. */
  public Optional<DiskImage> on(NodeName host) {
    return node.equals(host) || LibraryImage.isName(path)
        ? Optional.of(new DiskImage(host, LibraryImage.resolve(path), format, member))
        : Optional.empty();
  }

  /** The format is never guessed from the content, which a guest may have written. */
  public enum ImageFormat {
    RAW,
    QCOW2,
    VMDK,
    VHDX,
    VHD,
    VDI;

    /** The format with this name or file extension. */
    public static Optional<ImageFormat> named(String name) {
      return Stream.of(values()).filter(format -> format.text().equalsIgnoreCase(name)).findFirst();
    }

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The name that {@code qemu-img} uses. */
    public String driver() {
      return this == VHD ? "vpc" : text();
    }
  }
}

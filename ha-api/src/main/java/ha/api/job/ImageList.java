package ha.api.job;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The image library.
 *
 * @param maxBytes the size limit of an upload
 */
public record ImageList(List<ListedImage> images, long maxBytes) {

  public static final long MAX_UPLOAD_BYTES = 64L << 30;

  public ImageList {
    images = List.copyOf(images);
  }

  /** The query parameters of an upload. */
  public record UploadQuery(String name, Optional<String> sha256) {}

  /**
   * One image.
   *
   * @param format {@code iso}, or the format of a disk image
   * @param copies the servers that have the file
   * @param missing the servers that still have to copy it
   * @param usedBy the VMs that prevent its removal
   */
  public record ListedImage(
      String name,
      String format,
      long bytes,
      String sha256,
      Instant added,
      String author,
      List<NodeName> copies,
      List<NodeName> missing,
      List<ResourceId> usedBy) {
    public ListedImage {
      copies = List.copyOf(copies);
      missing = List.copyOf(missing);
      usedBy = List.copyOf(usedBy);
    }
  }
}

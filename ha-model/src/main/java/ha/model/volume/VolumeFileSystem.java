package ha.model.volume;

import java.util.Locale;

/** The file system on a volume, and where the cluster mounts it. */
public record VolumeFileSystem(Type type, String directory) {
  /** Whether several nodes may write to a file system of this type at once. */
  public static boolean isClusterType(String type) {
    return type.equals("ocfs2") || type.equals("gfs2");
  }

  /** The name in lower case is the type for {@code mount} and {@code mkfs}. */
  public enum Type {
    EXT4,
    XFS,
    OCFS2;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}

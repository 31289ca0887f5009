package ha.daemon.api.config;

import ha.api.NodeLacks.Lack;
import ha.model.definition.Definitions;
import ha.model.definition.MountedFileSystem;
import java.util.List;
import java.util.regex.Pattern;

/** The file systems that the cluster mounts. */
public record ClusterMounts(List<MountedFileSystem> mounts) {
  public ClusterMounts {
    mounts = List.copyOf(mounts);
  }

  /** Those of a configuration. */
  public static ClusterMounts of(Definitions definitions) {
    return new ClusterMounts(
        definitions.primitives().stream().flatMap(p -> MountedFileSystem.of(p).stream()).toList());
  }

  /** True if the missing path is the device of such a file system, or is located on one. */
  public boolean provide(Lack lack) {
    return mounts.stream()
        .map(mounted ->
            mounted.resource().id().equals(lack.resource())
                ? mounted.device()
                : mounted.directory())
        .anyMatch(path -> !path.isEmpty() && names(lack.text(), path));
  }

  private static boolean names(String text, String path) {
    return text.contains(path)
        && Pattern.compile(Pattern.quote(path) + "(?![\\w.-])").matcher(text).find();
  }
}

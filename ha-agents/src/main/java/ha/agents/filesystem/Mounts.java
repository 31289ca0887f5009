package ha.agents.filesystem;

import ha.model.system.OptionalFiles;
import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is mounted now. */
record Mounts(List<Mount> all) {
  /**
   * Those that a process sees.
   *
   * @throws IOException if they cannot be read
   */
  static Mounts seenBy(Path process) throws IOException {
    List<Mount> found = new ArrayList<>();
    for (String line : TextFile.readAny(process.resolve("mountinfo")).lines().toList()) {
      found.add(Mount.parse(line).orElseThrow(() -> new IOException("cannot parse: " + line)));
    }
    if (found.isEmpty()) {
      throw new IOException("the mount table is empty");
    }
    return new Mounts(List.copyOf(found));
  }

  /** The one that is seen at a place: of several the last, which hides the others. */
  Optional<Mount> at(Path point) {
    return all.stream().filter(m -> m.point().equals(point)).reduce((earlier, later) -> later);
  }

  /** The one that a path leads into. */
  Optional<Mount> of(Path path) {
    return all.stream()
        .filter(m -> path.startsWith(m.point()))
        .reduce((one, other) ->
            other.point().getNameCount() >= one.point().getNameCount() ? other : one);
  }

  /** Those below a place. */
  List<Mount> below(Path point) {
    return all.stream()
        .filter(m -> m.point().startsWith(point) && !m.point().equals(point))
        .toList();
  }

  /** All mounts of a file system. */
  List<Mount> ofDevice(String device) {
    return all.stream().filter(m -> m.device().equals(device)).toList();
  }

  /** All mounts of what lies on a block device, see {@link Mount#tree}. */
  List<Mount> ofTree(String tree) {
    return all.stream().filter(m -> m.tree().filter(tree::equals).isPresent()).toList();
  }

  /**
   * What has to be unmounted before {@code mount} can be: the last that was mounted on it, or on
   * what is mounted on it, and so on; itself if there is nothing.
   */
  Mount leaf(Mount mount) {
    return all.stream()
        .filter(m -> m.parent() == mount.id() && m.id() != mount.id())
        .reduce((earlier, later) -> later)
        .map(this::leaf)
        .orElse(mount);
  }

  /**
   * Processes that still see a file system which this one no longer sees, one for each of their
   * mount namespaces, such as those of containers.
   */
  static List<Long> elsewhere(Path proc, String tree) throws IOException {
    Set<String> looked = new HashSet<>();
    List<Long> found = new ArrayList<>();
    try (var processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (Path process : processes) {
        if (looked.add(namespace(process)) && sees(process, tree)) {
          found.add(Long.parseLong(process.getFileName().toString()));
        }
      }
    }
    return found;
  }

  private static String namespace(Path process) {
    return OptionalFiles.target(process.resolve("ns/mnt")).map(Path::toString).orElse("");
  }

  private static boolean sees(Path process, String tree) {
    try {
      return !seenBy(process).ofTree(tree).isEmpty();
    } catch (IOException e) {
      // It ended meanwhile, or is a kernel thread or a zombie without mounts.
      return false;
    }
  }
}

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

/** A snapshot of a mount table. */
record Mounts(List<Mount> all) {
  /**
   * Reads the mounts of a process.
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

  /** The visible mount on a mount point. The last mount hides the earlier ones. */
  Optional<Mount> at(Path point) {
    return all.stream().filter(m -> m.point().equals(point)).reduce((earlier, later) -> later);
  }

  /** The mount that contains a path. */
  Optional<Mount> of(Path path) {
    return all.stream()
        .filter(m -> path.startsWith(m.point()))
        .reduce((one, other) ->
            other.point().getNameCount() >= one.point().getNameCount() ? other : one);
  }

  /** The mounts below a directory. */
  List<Mount> below(Path point) {
    return all.stream()
        .filter(m -> m.point().startsWith(point) && !m.point().equals(point))
        .toList();
  }

  /** All mounts of a file system. */
  List<Mount> ofDevice(String device) {
    return all.stream().filter(m -> m.device().equals(device)).toList();
  }

  /** All mounts with this {@link Mount#tree}. */
  List<Mount> ofTree(String tree) {
    return all.stream().filter(m -> m.tree().filter(tree::equals).isPresent()).toList();
  }

  /**
   * The first mount to unmount in order to free {@code mount}: its latest child, recursively, or
   * {@code mount} itself if it has no children.
   */
  Mount leaf(Mount mount) {
    return all.stream()
        .filter(m -> m.parent() == mount.id() && m.id() != mount.id())
        .reduce((earlier, later) -> later)
        .map(this::leaf)
        .orElse(mount);
  }

  /**
   * One process for each mount namespace in which the file system is still mounted, such as that of
   * a container.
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
      // The process has exited, or is a kernel thread or a zombie without mounts.
      return false;
    }
  }
}

package ha.storage.simulated;

import ha.model.volume.SnapshotSpec;
import ha.storage.simulated.SimulatedTool.ToolFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file system that several hosts mount, and the tools that work on its files. Thread-safe. */
public final class SimulatedFileSystem implements SimulatedTool {
  public final String directory;
  private final String type;
  private final long bytes;
  private final SortedMap<String, SparseBlocks> files = new TreeMap<>();

  public SimulatedFileSystem(String directory, String type, long bytes) {
    this.directory = directory;
    this.type = type;
    this.bytes = bytes;
  }

  /** The line in {@code /proc/mounts}. */
  String mountEntry() {
    return "/dev/drbd0 " + directory + " " + type + " rw,relatime 0 0\n";
  }

  boolean handles(ToolCall call) {
    return has(call.last())
        && List.of("df", "stat", "test", "install", "fallocate", "cp", "rm", "sync")
            .contains(call.program());
  }

  boolean has(String path) {
    return (path + "/").startsWith(directory + "/");
  }

  public synchronized List<String> paths() {
    return List.copyOf(files.keySet());
  }

  /** Creates a file that has only zeros. */
  public synchronized void add(String path, long size) {
    files.put(path, new SparseBlocks(size));
  }

  synchronized SparseBlocks open(String path) throws IOException {
    return Optional.ofNullable(files.get(path)).orElseThrow(() -> new NoSuchFileException(path));
  }

  @Override
  public synchronized String run(ToolCall call) throws ToolFailure {
    String path = call.last();
    switch (call.program()) {
      case "df" -> {
        return " 1B-blocks      Avail\n%d %d\n".formatted(bytes, freeBytes());
      }
      case "stat" -> {
        StringBuilder lines = new StringBuilder();
        for (String each : call.words().subList(3, call.words().size())) {
          SparseBlocks file = file(call, each);
          lines.append(
              call.words()
                      .get(2)
                      .replace("%s", "" + file.bytes())
                      .replace("%b", "" + file.bytes() / 512)
                      .replace("%B", "512")
                      .replace("%y", "" + file.writes())
                  + "\n");
        }
        return lines.toString();
      }
      case "test" -> {
        if (!files.containsKey(path) || call.has("-b") || call.has("-L")) {
          throw new ToolFailure(1);
        }
      }
      case "install" -> add(path, 0);
      case "fallocate" ->
          allocate(
              file(call, path),
              call.has("--keep-size") ? 0 : Long.parseLong(call.value("--length")));
      case "cp" -> {
        String source = call.operands().getFirst();
        if (!type.equals("ocfs2")) {
          throw new ToolFailure(
              1,
              "cp: failed to clone '%s' from '%s': Operation not supported"
                  .formatted(path, source));
        }
        files.put(path, file(call, source).copy());
      }
      case "rm" -> files.remove(path);
      case "sync" -> {
        for (String each : call.operands().subList(0, call.operands().size() - 1)) {
          var _ = file(call, each);
        }
      }
      default -> throw call.unknown();
    }
    return "";
  }

  private void allocate(SparseBlocks file, long size) throws ToolFailure {
    if (size - file.bytes() > freeBytes()) {
      throw new ToolFailure(1, "fallocate: fallocate failed: No space left on device");
    }
    file.growTo(Math.max(size, file.bytes()));
  }

  /** Reflinks count as if no block had diverged. */
  private long freeBytes() {
    return bytes
        - files.entrySet().stream()
            .filter(file -> !type.equals("ocfs2") || !file.getKey().contains(SnapshotSpec.INFIX))
            .mapToLong(file -> file.getValue().bytes())
            .sum();
  }

  private SparseBlocks file(ToolCall call, String path) throws ToolFailure {
    return Optional.ofNullable(files.get(path))
        .orElseThrow(() ->
            new ToolFailure(
                1, call.program() + ": cannot access '" + path + "': No such file or directory"));
  }
}

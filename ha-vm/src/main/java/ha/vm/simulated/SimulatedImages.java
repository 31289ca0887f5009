package ha.vm.simulated;

import ha.model.json.Json;
import ha.storage.host.DiskFile;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedTool;
import ha.storage.simulated.ToolCall;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Raw disk images and ISO images, and the programs that inspect and copy them. */
public final class SimulatedImages implements SimulatedTool {
  /** A node of QEMU's block graph. The innermost one names the file. */
  private record BlockNode(
      Optional<Integer> offset,
      Optional<Integer> size,
      Optional<BlockNode> file,
      Optional<String> filename) {
    static BlockNode parse(String argument) {
      return Json.read(argument.substring("json:".length()), BlockNode.class);
    }

    String path() {
      return filename.orElseGet(() -> file.orElseThrow().path());
    }
  }

  private final SimulatedHost host;
  private final Map<String, byte[]> images = new TreeMap<>();

  private SimulatedImages(SimulatedHost host) {
    this.host = host;
  }

  public static SimulatedImages installOn(SimulatedHost host) {
    SimulatedImages images = new SimulatedImages(host);
    host.install(images, "qemu-img", "prlimit", "setpriv", "stat", "od");
    return images;
  }

  public void add(String path, byte[] content) {
    images.put(path, content);
    host.write(path, "");
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    List<String> words = call.words();
    return switch (call.program()) {
      case "prlimit" ->
          run(new ToolCall(words.subList(words.indexOf("qemu-img"), words.size()), ""));
      case "setpriv" ->
          host.files.run(new ToolCall(words.subList(words.indexOf("test"), words.size()), ""));
      case "stat" ->
          words
              .get(words.indexOf("-c") + 1)
              .replace("%d", "2049")
              .replace("%i", "12")
              .replace("%s", Integer.toString(content(call.last()).length))
              .replace("%y", "2026-01-01 00:00:00.000000000 +0000\n");
      case "od" ->
          HexFormat.of().withPrefix(" ").formatHex(content(call.last()), 0, Long.BYTES) + "\n";
      default ->
          call.has("info")
              ? Json.text(Map.of("format", "raw", "virtual-size", content(call.last()).length))
              : convert(BlockNode.parse(words.get(words.size() - 2)), BlockNode.parse(call.last()));
    };
  }

  /** A temporary file for the partition table keeps its zeros, so the image has none. */
  private String convert(BlockNode source, BlockNode target) throws ToolFailure {
    if (target.path().startsWith("/dev/") || !host.list(target.path()).isEmpty()) {
      int start = source.offset().orElseThrow();
      byte[] data =
          Arrays.copyOfRange(content(source.path()), start, start + source.size().orElseThrow());
      try (DiskFile disk = host.open(target.path(), true)) {
        disk.write(ByteBuffer.wrap(data), target.offset().orElseThrow());
      } catch (IOException e) {
        throw new ToolFailure(1, "qemu-img: error while writing at byte 0: " + e.getMessage());
      }
    }
    return "";
  }

  private byte[] content(String path) throws ToolFailure {
    return Optional.ofNullable(images.get(path))
        .orElseThrow(() -> new ToolFailure(1, path + ": No such file or directory"));
  }
}

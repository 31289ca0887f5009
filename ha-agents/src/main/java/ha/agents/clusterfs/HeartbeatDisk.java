package ha.agents.clusterfs;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.model.MonoTime;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads and writes heartbeat blocks with direct I/O, as the kernel does. Uses {@code dd}, because a
 * separate process can be abandoned if the disk hangs.
 *
 * @param scratch a directory for temporary files
 */
record HeartbeatDisk(AgentCall call, O2cbKernel.Region region, Path device, Path scratch) {
  /**
   * Reads the block of a node.
   *
   * @throws IOException if the read fails or times out
   */
  HeartbeatBlock read(int node) throws IOException, InterruptedException {
    Path file = file();
    PrivateFiles.replace(file, new byte[0]);
    try {
      copy(
          device,
          file,
          "skip=" + (region.firstBlock() + node),
          "iflag=direct",
          call.clock().now().plus(call.timeout()));
      byte[] block = Files.readAllBytes(file);
      if (block.length != region.blockBytes()) {
        throw new IOException(
            device
                + " gave "
                + block.length
                + " bytes, but the block size is "
                + region.blockBytes());
      }
      return new HeartbeatBlock(block);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Writes the block of a node. The writer is killed at {@code deadline}.
   *
   * @throws IOException if the write fails or times out
   */
  void write(int node, byte[] block, MonoTime deadline) throws IOException, InterruptedException {
    Path file = file();
    PrivateFiles.replace(file, block);
    try {
      copy(file, device, "seek=" + (region.firstBlock() + node), "oflag=direct", deadline);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private Path file() {
    return scratch.resolve("beat-" + region.name());
  }

  private void copy(Path from, Path to, String place, String flag, MonoTime deadline)
      throws IOException, InterruptedException {
    List<String> dd =
        List.of(
            "dd",
            "if=" + from,
            "of=" + to,
            "bs=" + region.blockBytes(),
            "count=1",
            place,
            flag,
            "conv=notrunc,fsync",
            "status=none");
    Answer answer = new ToolRun(call.from(call.clock().now())).changeBy(deadline, dd);
    AgentResult copied = answer.result("dd");
    if (!(copied instanceof Ok)) {
      throw new IOException(copied.reason());
    }
  }
}

package ha.vm.image;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs a program on an untrusted image, without root's privileges, a network or the host's files.
 */
record ImageSandbox(StorageTools tools, String image) {
  private static final int CAP_SYS_ADMIN = 21;

  /** The stacks of QEMU's threads count too. */
  private static final long MAX_MEMORY_BYTES = 2L << 30;

  /** Returns the standard output. {@code target} is the only file that the program can write. */
  String run(Duration timeout, Optional<String> target, List<String> program)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(List.of("prlimit", "--data=" + MAX_MEMORY_BYTES, "--core=0"));
    if (isPrivileged()) {
      // A private copy of the mounts would keep a DRBD device open after its unmount.
      words.addAll(
          List.of(
              "unshare",
              "--mount",
              "--propagation=slave",
              "--net",
              "--ipc",
              "--pid",
              "--kill-child"));
      words.addAll(List.of("bash", "-c", script(), "sandbox.sh", image, target.orElse("")));
    }
    words.addAll(program);
    return StorageTools.outputOf(
        Command.of(program, Tools.environment()),
        timeout,
        tools.host().query(Command.of(words, Tools.environment()), timeout));
  }

  /** False in a demo, which can neither create namespaces nor use DRBD. */
  static boolean isPrivileged() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status")).stream()
        .filter(line -> line.startsWith("CapEff:"))
        .allMatch(line ->
            new BigInteger(line.substring("CapEff:".length()).strip(), 16).testBit(CAP_SYS_ADMIN));
  }

  private static String script() throws IOException {
    try (InputStream text =
        Objects.requireNonNull(ImageSandbox.class.getResourceAsStream("sandbox.sh"))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

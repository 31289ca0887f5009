package ha.model.yaml;

import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What a machine calls itself, as {@code uname -n} says it. */
public record HostName(String value) {
  /** That of this one, as the kernel has it: no name server is waited for. */
  public static Optional<HostName> read() {
    try {
      return Optional.of(TextFile.readAny(Path.of("/proc/sys/kernel/hostname")).strip())
          .filter(name -> !name.isEmpty())
          .map(HostName::new);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Whether a node is called so, with or without the domain. */
  public boolean isOf(String node) {
    return node.equals(value) || node.equals(value.split("\\.", 2)[0]);
  }

  /** For who finds another name in this machine's {@code had.yaml}. */
  public String ifCopied() {
    return "if the file was copied from another node, set the key 'node' to " + value;
  }
}

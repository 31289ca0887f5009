package ha.model.yaml;

import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A host name, as {@code uname -n} prints it. */
public record HostName(String value) {
  /** Reads the local host name from the kernel, without a DNS lookup. */
  public static Optional<HostName> read() {
    try {
      return Optional.of(TextFile.readAny(Path.of("/proc/sys/kernel/hostname")).strip())
          .filter(name -> !name.isEmpty())
          .map(HostName::new);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Whether the node name equals this host name, with or without the domain. */
  public boolean isOf(String node) {
    return node.equals(value) || node.equals(value.split("\\.", 2)[0]);
  }

  /** Advice for a {@code had.yaml} whose node name differs from the host name. */
  public String ifCopied() {
    return "if the file was copied from another node, set the key 'node' to " + value;
  }
}

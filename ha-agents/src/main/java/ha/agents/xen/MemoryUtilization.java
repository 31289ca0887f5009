package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.ResourceNotes;
import ha.host.xen.Domain;
import ha.model.ResourceId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Publishes a domain's memory size as a node attribute. Placement uses it if the configuration sets
 * no utilization.
 */
final class MemoryUtilization {
  /** The attribute prefix, followed by the resource name. The value is in bytes. */
  private static final String ATTRIBUTE = "utilization-memory-";

  private static final long MEBIBYTE = 1L << 20;

  private final ResourceNotes remembered;

  MemoryUtilization(Path directory) {
    this.remembered = new ResourceNotes(directory);
  }

  /** Publishes and stores the configured size. */
  void configured(AgentCall call, DomainConfig config) {
    tell(call, config.memoryMib());
    if (config.memoryMib().isPresent()) {
      try {
        remembered.put(call.resource(), Long.toString(config.memoryMib().get()));
      } catch (IOException e) {
        // The fallback, the running domain's size, is nearly as accurate.
        return;
      }
    }
  }

  /**
   * Publishes the size of a running domain. Does not read its configuration again, because that
   * file system may be blocked while the domain is healthy.
   */
  void runs(AgentCall call, Domain domain) {
    tell(
        call,
        remembered
            .of(call.resource())
            .filter(text -> text.matches("[0-9]{1,9}"))
            .map(Long::valueOf)
            .or(() -> Optional.of(domain.memoryMib())));
  }

  /** Deletes the stored size. The attribute stays, because it is still valid for other nodes. */
  void forget(ResourceId resource) throws IOException {
    remembered.forget(resource);
  }

  private static void tell(AgentCall call, Optional<Long> memoryMib) {
    call.attributes()
        .set(
            ATTRIBUTE + call.resource().base(),
            memoryMib.map(mib -> Long.toString(mib * MEBIBYTE)));
  }
}

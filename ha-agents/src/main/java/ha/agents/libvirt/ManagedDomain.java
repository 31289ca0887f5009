package ha.agents.libvirt;

import ha.agents.AgentCall;
import java.util.Optional;

/**
 * The identity and size of a resource's domain.
 *
 * @param uuid empty only if the domain's XML is not available; the name identifies the domain then
 * @param memoryBytes 0 if unknown
 * @param vcpus 0 if unknown
 */
record ManagedDomain(String name, Optional<String> uuid, long memoryBytes, long vcpus) {
  static ManagedDomain named(String name) {
    return new ManagedDomain(name, Optional.empty(), 0, 0);
  }

  ManagedDomain withUuid(String found) {
    return new ManagedDomain(name, Optional.of(found), memoryBytes, vcpus);
  }

  /** The form that is stored in the run directory. */
  String line() {
    return String.join(" ", name, uuid.orElse("-"), "" + memoryBytes, "" + vcpus);
  }

  static Optional<ManagedDomain> ofLine(String line) {
    if (!line.matches("\\S+ \\S+ \\d{1,18} \\d{1,18}")) {
      return Optional.empty();
    }
    String[] words = line.split(" ", -1);
    return Optional.of(
        new ManagedDomain(
            words[0],
            Optional.of(words[1]).filter(word -> !word.equals("-")),
            Long.parseLong(words[2]),
            Long.parseLong(words[3])));
  }

  /** Publishes the size as node attributes, which the scheduler uses as default utilization. */
  void reportUtilization(AgentCall call) {
    if (memoryBytes > 0) {
      String resource = call.resource().base();
      call.attributes().set("utilization-memory-" + resource, Optional.of("" + memoryBytes));
      call.attributes().set("utilization-vcpus-" + resource, Optional.of("" + vcpus));
    }
  }
}

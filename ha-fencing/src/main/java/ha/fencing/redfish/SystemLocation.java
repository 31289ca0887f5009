package ha.fencing.redfish;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.redfish.https.RedfishFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The place of a node's system in a Redfish service.
 *
 * @param isOnlySystem false if the BMC manages other systems too
 */
record SystemLocation(String path, boolean isOnlySystem) {
  private static final int MAX_PAGES = 32;

  /** Follows the links from the service root. Never guesses among several systems. */
  static SystemLocation find(RedfishClient client, Optional<String> configured, Deadline deadline)
      throws RedfishFailure {
    List<String> all = systems(client, deadline);
    List<String> matching =
        all.stream()
            .filter(path -> configured.map(name -> matches(path, name)).orElse(true))
            .toList();
    if (matching.size() == 1) {
      return new SystemLocation(matching.getFirst(), all.size() == 1);
    }
    throw new RedfishFailure(
        Cause.BAD_CONFIGURATION,
        "the BMC %s; set 'system' to the one that is this node: %.500s"
            .formatted(
                matching.isEmpty()
                    ? "has no system '" + configured.orElseThrow() + "'"
                    : "manages several systems",
                String.join(", ", all)));
  }

  private static boolean matches(String path, String name) {
    return (path.endsWith("/") ? path : path + "/")
        .endsWith("/" + name.replaceAll("^/|/$", "") + "/");
  }

  private static List<String> systems(RedfishClient client, Deadline deadline)
      throws RedfishFailure {
    JsonNode root = client.get(RedfishClient.ROOT, deadline).require();
    JsonNode page = client.follow(root.path("Systems"), deadline);
    List<String> all = new ArrayList<>();
    for (int i = 0; i < MAX_PAGES; i++) {
      all.addAll(RedfishResponse.members(page));
      String next = RedfishResponse.text(page.path("Members@odata.nextLink"));
      if (next.isEmpty()) {
        if (all.isEmpty() || page.path("Members@odata.count").asInt(0) > all.size()) {
          break;
        }
        return all;
      }
      page = client.get(next, deadline).require();
    }
    throw new RedfishFailure(Cause.FAILED, "the BMC's list of systems is empty or incomplete");
  }
}

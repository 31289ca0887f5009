package ha.vm.query;

import ha.api.ClusterStatus;
import ha.model.json.Json;
import java.util.List;

/** Status responses for tests of VMs. */
public final class VmStatuses {
  private VmStatuses() {}

  /** A cluster in which these VMs run on one node. */
  public static ClusterStatus running(String node, List<String> vms) {
    return Json.read(
        """
        {"at": "2026-01-01T00:00:00Z", "cluster": "test", "answeredBy": "alice", "term": 1,
         "quorum": {"held": true, "votes": 2, "needed": 2, "total": 2, "reason": ""},
         "revision": 12, "maintenance": false, "settled": true, "resources": %s}
        """
            .formatted(vms.stream().map(vm -> resource(vm, node)).toList()),
        ClusterStatus.class);
  }

  private static String resource(String vm, String node) {
    return """
    {"id": "%1$s", "kind": "PRIMITIVE", "agent": "", "targetRole": "STARTED", "managed": true,
     "blocked": "", "instances": [{"id": "%1$s", "node": "%2$s", "state": "STARTED"}]}
    """
        .formatted(vm, node);
  }
}

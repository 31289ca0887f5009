package ha.fencing.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.Secret;
import ha.fencing.redfish.https.RedfishFailure;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A local account of a BMC. */
record RedfishAccount(String path, String role) {
  static RedfishAccount find(RedfishClient client, String user, Deadline deadline)
      throws RedfishFailure {
    JsonNode root = client.get(RedfishClient.ROOT, deadline).require();
    JsonNode service = client.follow(root.path("AccountService"), deadline);
    for (String path : RedfishResponse.members(client.follow(service.path("Accounts"), deadline))) {
      // The accounts of other users may be unreadable.
      RedfishResponse account = client.get(path, deadline);
      if (account.status() != 403
          && RedfishResponse.text(account.require().path("UserName")).equals(user)) {
        return new RedfishAccount(path, RedfishResponse.text(account.json().path("RoleId")));
      }
    }
    throw new RedfishFailure(Cause.BAD_USER, "the BMC lists no user '" + user + "'");
  }

  void setPassword(RedfishClient client, Secret password, Deadline deadline) throws RedfishFailure {
    Map<String, String> body = Map.of("Password", new String(password.bytes(), UTF_8));
    RedfishResponse response = client.change("PATCH", path, body, path, deadline, () -> true);
    if (response.status() == 400) {
      throw new RedfishFailure(
          Cause.BAD_CONFIGURATION,
          response.failure().detail() + "; check the BMC's rules for passwords");
    }
    response.require();
  }
}

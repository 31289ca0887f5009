package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The user, node and cluster of a browser session.
 *
 * @param role the user's current role, spelled as in the configuration
 * @param tokenExpires present if the caller uses a token
 * @param vms the VMs to which the token is limited
 */
public record ConsoleSession(
    String user,
    String role,
    NodeName node,
    String cluster,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Instant> tokenExpires,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> vms) {}

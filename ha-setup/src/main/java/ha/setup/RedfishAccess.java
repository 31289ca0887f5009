package ha.setup;

import java.util.Optional;

/**
 * The settings that Redfish needs in addition to a {@link BmcAccess}.
 *
 * @param certificate the fingerprint of the BMC's certificate
 */
public record RedfishAccess(int port, String certificate, Optional<String> system) {}

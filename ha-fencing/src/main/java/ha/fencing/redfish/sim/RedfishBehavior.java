package ha.fencing.redfish.sim;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The settings of a simulated controller. They can be changed while it runs. */
public final class RedfishBehavior {
  public final Set<RedfishQuirk> quirks = ConcurrentHashMap.newKeySet();
  public volatile String systemId = "1";
  public volatile String uuid = UUID.randomUUID().toString();

  /** The time for each request. */
  public volatile Duration responseTime = Duration.ZERO;

  /** The additional time for each request for sensors. */
  public volatile Duration sensorTime = Duration.ZERO;

  /** The time from a power-off command until the power is off. */
  public volatile Duration powerOffDelay = Duration.ZERO;

  /** Put before the link to the systems and before redirects, such as {@code https://HOST}. */
  public volatile String linkPrefix = "";

  /** Edits the JSON text of each reading of the system. */
  public volatile Function<String, String> systemFilter = text -> text;

  boolean has(RedfishQuirk quirk) {
    return quirks.contains(quirk);
  }
}

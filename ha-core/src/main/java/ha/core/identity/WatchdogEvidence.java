package ha.core.identity;

import ha.api.FenceIdentity;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * The results of the tests of a node's watchdog, in the cluster state. Each result belongs to one
 * driver on one system board, because every boot chooses the watchdog again.
 */
public record WatchdogEvidence(ClusterRecord record, NodeName node) {
  /** The attribute with the driver that the node armed last. */
  public static final String DRIVER = SharedEvidence.PREFIX + "watchdog";

  /** The value of a driver's attribute. {@code system} is the node's system UUID at that time. */
  record WatchdogResult(boolean passed, Instant at, Optional<String> system) {}

  /** The attribute with the result for a driver. */
  public static String attribute(String driver) {
    return DRIVER + "/" + driver;
  }

  /** The value of {@link #attribute} for a new result. */
  public String value(boolean passed, Instant at) {
    return Json.text(new WatchdogResult(passed, at, stored(SharedEvidence.UUID)));
  }

  public Optional<String> stored(String attribute) {
    return new SharedEvidence(record).value(node, attribute);
  }

  public Optional<String> driver() {
    return stored(DRIVER);
  }

  private Optional<WatchdogResult> result() {
    try {
      return driver()
          .flatMap(driver -> stored(attribute(driver)))
          .map(json -> Json.read(json, WatchdogResult.class))
          .filter(result ->
              result.system().isEmpty() || result.system().equals(stored(SharedEvidence.UUID)));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // An agent can set any attribute.
    }
  }

  /** Why the watchdog must not confirm a fence; empty if it may. */
  public Optional<String> objection() {
    return result()
        .filter(result -> !result.passed())
        .map(_ ->
            "the watchdog of %s (%s) did not reset that server, so it confirms no fence; repair or replace it, and then run: hactl fence clear %1$s"
                .formatted(node, driver().orElseThrow()));
  }

  /** Converts the evidence to the form that the API reports. */
  public FenceIdentity identity() {
    return result()
        .map(result ->
            new FenceIdentity(
                result.passed() ? FenceIdentity.Proof.REAL_FENCE : FenceIdentity.Proof.UNPROVEN,
                Optional.empty(),
                Optional.of(result.at())))
        .orElse(FenceIdentity.UNPROVEN);
  }
}

package ha.fencing.redfish;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.PowerState;
import ha.fencing.redfish.https.RedfishFailure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Reads and resets a node's system during one operation.
 *
 * @param latest shared by the operations of a device, so that a fence need not find the system
 * @param knownOpenBmc set by the device check, so that a fence need not read the manager
 */
record RedfishSystem(
    RedfishClient client,
    RedfishSettings settings,
    AtomicReference<Optional<SystemReading>> latest,
    AtomicBoolean knownOpenBmc,
    Deadline deadline) {
  /**
   * Reads the system, and retries until the connect timeout. A busy BMC is retried until the
   * deadline.
   *
   * @param discover whether to ignore the location that earlier operations found
   */
  SystemReading firstReading(boolean discover) throws RedfishFailure {
    Deadline connected = deadline.atMost(settings.connectTimeout());
    PollBackoff backoff = new PollBackoff();
    Optional<RedfishFailure> previous = Optional.empty();
    while (true) {
      try {
        return remember(discover ? discover() : fetch());
      } catch (RedfishFailure e) {
        if (e.isFinal() || !backoff.awaitNext(e.reason() == Cause.BUSY ? deadline : connected)) {
          throw isCutShort(e) ? previous.orElse(e) : e;
        }
        previous = Optional.of(e);
      }
    }
  }

  /** True if the deadline interrupted the request, so an earlier failure is more informative. */
  boolean isCutShort(RedfishFailure failure) {
    return !failure.isFinal() && deadline.remaining().toMillis() < 2;
  }

  /** Reads the system once. The power state of the result is never unknown. */
  SystemReading read() throws RedfishFailure {
    return remember(fetch());
  }

  private SystemReading remember(SystemReading reading) throws RedfishFailure {
    if (reading.power() == PowerState.UNKNOWN) {
      throw new RedfishFailure(
          Cause.FAILED,
          "the BMC reports no valid power state ('%.40s')".formatted(reading.state()));
    }
    latest.set(Optional.of(reading));
    return reading;
  }

  private SystemReading fetch() throws RedfishFailure {
    Optional<SystemReading> known = latest.get();
    if (known.isEmpty()) {
      return discover();
    }
    RedfishResponse response = client.get(known.get().location().path(), deadline);
    if (response.status() != 404) {
      return reading(known.get().location(), response.require());
    }
    SystemReading found = discover();
    if (!known.get().uuid().stream()
        .allMatch(uuid -> found.uuid().filter(uuid::sameAs).isPresent())) {
      throw new RedfishFailure(
          Cause.BAD_CONFIGURATION,
          "the BMC now manages a system with a different UUID; verify that it belongs to the node");
    }
    return found;
  }

  private SystemReading discover() throws RedfishFailure {
    SystemLocation location = SystemLocation.find(client, settings.system(), deadline);
    return reading(location, client.get(location.path(), deadline).require());
  }

  /** OpenBMC reports every host state that it does not know as Off, so its chassis must agree. */
  private SystemReading reading(SystemLocation location, JsonNode json) throws RedfishFailure {
    String state = RedfishResponse.text(json.path("PowerState"));
    boolean isOpenBmc =
        knownOpenBmc.get()
            || RedfishResponse.link(json.at("/Links/ManagedBy/0")).endsWith("/Managers/bmc");
    String chassis = RedfishResponse.link(json.at("/Links/Chassis/0"));
    if (state.equals("Off") && isOpenBmc && location.isOnlySystem() && !chassis.isEmpty()) {
      RedfishResponse response = client.get(chassis, deadline);
      if (response.status() != 404) {
        JsonNode body = response.require();
        boolean hasNoState = body.isObject() && !body.has("PowerState");
        if (!hasNoState && !RedfishResponse.text(body.path("PowerState")).equals("Off")) {
          state = "PoweringOff";
        }
      }
    }
    return new SystemReading(location, json, state);
  }

  /** The link for power commands. */
  String resetTarget(SystemReading system) throws RedfishFailure {
    String target = RedfishResponse.text(system.resetAction().path("target"));
    if (target.isEmpty()) {
      throw new RedfishFailure(Cause.PRIVILEGE, "the BMC offers no power control to this account");
    }
    return settings.origin().target(target);
  }

  /** Sends a power command. A successful response does not mean that the power has changed. */
  RedfishResponse reset(SystemReading system, String type, BooleanSupplier wanted)
      throws RedfishFailure {
    return client.change(
        "POST",
        resetTarget(system),
        Map.of("ResetType", type),
        system.location().path(),
        deadline,
        wanted);
  }
}

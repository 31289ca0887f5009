package ha.setup.preflight;

import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.fencing.ipmi.IpmiDevice;
import ha.fencing.ipmi.IpmiSettings;
import ha.fencing.ipmi.MachineUuid;
import ha.fencing.redfish.RedfishDevice;
import ha.fencing.redfish.RedfishSettings;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tests whether this host could fence another one through its BMC. Does not change the power. */
public final class BmcProbe {
  private BmcProbe() {}

  /**
   * Logs in, requests the power control privilege, and reads the power state and system GUID.
   *
   * @param owner the running server to which the BMC should belong
   * @param others all other known servers, including this one
   * @return an empty list if the BMC works and is proven to belong to {@code owner}
   */
  public static List<PreflightIssue> of(
      IpmiSettings settings, HostFacts owner, List<HostFacts> others, Duration limit) {
    IpmiDevice device = new IpmiDevice(new DeviceId(owner.name() + "-bmc"), settings);
    return check(
        device, settings.host(), cause -> remedy(cause, settings.user()), owner, others, limit);
  }

  /** The same check over Redfish. */
  public static List<PreflightIssue> of(
      RedfishSettings settings, HostFacts owner, List<HostFacts> others, Duration limit) {
    RedfishDevice device = new RedfishDevice(new DeviceId(owner.name() + "-bmc"), settings);
    Function<Cause, String> remedies =
        cause ->
            switch (cause) {
              case CERTIFICATE, CIPHER, BAD_CONFIGURATION ->
                  "correct this, or configure the device manually as described in"
                      + " docs/guides/fencing/redfish.md";
              default -> remedy(cause, settings.user());
            };
    return check(device, settings.origin().host(), remedies, owner, others, limit);
  }

  private static List<PreflightIssue> check(
      BmcDevice device,
      String host,
      Function<Cause, String> remedies,
      HostFacts owner,
      List<HostFacts> others,
      Duration limit) {
    Deadline deadline = Deadline.after(limit);
    String bmc = "the BMC of " + owner.name() + " at " + host;
    FenceResult checked =
        device.monitor(new Target(new NodeName(owner.name()), Incarnation.UNKNOWN), deadline);
    if (checked.cause() == Cause.UNREACHABLE) {
      return List.of(refusal(bmc, remedies, checked));
    }
    // The GUID is readable without a login. A failed login may mean that this is the wrong BMC.
    String guid = device.systemGuid(deadline).map(HexFormat.of()::formatHex).orElse("");
    Optional<PreflightIssue> whose = whose(bmc, guid, owner, others);
    if (whose.filter(c -> c.gravity() == PreflightIssue.Severity.REFUSES).isPresent()) {
      return List.of(whose.get());
    }
    if (!checked.success()) {
      return List.of(refusal(bmc, remedies, checked));
    }
    return checked.power() == PowerState.OFF
        ? List.of(
            PreflightIssue.refuses(
                SetupCode.BMC_OF_ANOTHER_SERVER,
                bmc + " reports that its server is powered off, but " + owner.name() + " is on",
                "this BMC belongs to another server; look up the address in the firmware of "
                    + owner.name()))
        : whose.stream().toList();
  }

  private static PreflightIssue refusal(
      String bmc, Function<Cause, String> remedies, FenceResult result) {
    String cause = bmc + " cannot be used: " + result.detail();
    return PreflightIssue.refuses(SetupCode.BMC_UNUSABLE, cause, remedies.apply(result.cause()));
  }

  private static String remedy(Cause cause, String user) {
    return switch (cause) {
      case BAD_USER -> "create the account " + user + " on the BMC, or enter another account";
      case BAD_PASSWORD -> "enter the password that " + user + " has on the BMC";
      case PRIVILEGE -> "give " + user + " operator privilege on the BMC";
      case CIPHER -> "allow cipher suite 17 or 3 on the BMC";
      case UNREACHABLE, TIMEOUT ->
          "check the address and the cable, and make sure that IPMI over LAN or Redfish is"
              + " enabled on the BMC";
      default -> "try again; hactl fence test shows details once the cluster is running";
    };
  }

  /** Empty only if the system GUID matches the owner and no other server. */
  static Optional<PreflightIssue> whose(
      String bmc, String told, HostFacts owner, List<HostFacts> others) {
    Optional<HostFacts> real =
        others.stream()
            .filter(other -> !other.name().equals(owner.name()) && is(told, other))
            .findFirst();
    String test = "hactl fence test " + owner.name() + " --power-cycle";
    PreflightIssue unproven =
        PreflightIssue.warns(
            SetupCode.BMC_IDENTITY_UNKNOWN,
            "cannot tell whether %s belongs to %s: there is no system GUID to confirm the match"
                .formatted(bmc, owner.name()),
            "compare the address with the BMC address in the server's firmware, then verify the BMC"
                + " with: "
                + test);
    if (is(told, owner)) {
      return real.map(_ -> unproven);
    }
    if (real.isPresent()) {
      String other = real.get().name();
      return Optional.of(
          PreflightIssue.refuses(
              SetupCode.BMC_OF_ANOTHER_SERVER,
              bmc
                  + " belongs to "
                  + other
                  + ": fencing "
                  + owner.name()
                  + " would power off "
                  + other,
              "swap the addresses of the two BMCs"));
    }
    return owner
        .bmc()
        .flatMap(HostFacts.OwnBmc::guid)
        .flatMap(MachineUuid::of)
        .filter(own -> MachineUuid.of(told).isPresent())
        .map(own ->
            PreflightIssue.warns(
                SetupCode.BMC_IDENTITY_UNKNOWN,
                bmc + " has a different system GUID than " + owner.name() + " reports locally",
                "verify that it is the right BMC: " + test))
        .or(() -> Optional.of(unproven));
  }

  private static boolean is(String told, HostFacts machine) {
    return MachineUuid.of(told).stream()
        .anyMatch(number ->
            Stream.concat(
                    machine.uuid().stream(), machine.bmc().flatMap(HostFacts.OwnBmc::guid).stream())
                .flatMap(known -> MachineUuid.of(known).stream())
                .anyMatch(number::sameAs));
  }
}

package ha.fencing.redfish;

import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactory;
import ha.fencing.device.DeviceParameters;
import ha.fencing.redfish.https.CertificatePin;
import ha.fencing.redfish.https.HttpsOrigin;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.system.SecretFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Builds devices of the agent {@code redfish}. */
public final class RedfishDeviceFactory implements DeviceFactory {
  @Override
  public String agents() {
    return FenceDeviceDefinition.REDFISH;
  }

  /** The address and port of a device, whose other parameters may be invalid. */
  public static HttpsOrigin origin(FenceDeviceDefinition definition) {
    return origin(new DeviceParameters(definition, Path.of("")));
  }

  private static HttpsOrigin origin(DeviceParameters in) {
    return new HttpsOrigin(in.text("address").orElse(""), in.number("port"));
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    DeviceParameters in = new DeviceParameters(definition, directory);
    HttpsOrigin origin = origin(in);
    if (!origin.host().isEmpty() && !origin.hasValidHost()) {
      in.problem("'address' must be an IP address or a host name, without https:// or a port");
    }
    String user = in.text("user").orElse("");
    if (user.contains(":")) {
      in.problem("'user' contains a colon, which HTTP authentication does not allow");
    }
    Optional<String> certificate = in.text("certificate");
    Optional<CertificatePin> pin = certificate.flatMap(CertificatePin::parse);
    if (certificate.isPresent() && pin.isEmpty()) {
      in.problem(
          "'certificate' must be a SHA-256 fingerprint of 64 hexadecimal digits; to read it, run:"
              + " hactl fence certificate --address "
              + origin.host());
    }
    RedfishSettings settings =
        new RedfishSettings(
            origin,
            pin.orElse(new CertificatePin("")),
            user,
            in.file("password-file").orElse(directory),
            in.text("system"),
            in.duration("connect-timeout"),
            in.duration("timeout"),
            in.duration("settle"));
    return in.problems().isEmpty()
        ? new DeviceBuild.Built(new RedfishDevice(definition.id(), settings), warnings(settings))
        : new DeviceBuild.Rejected(in.problems());
  }

  private static List<String> warnings(RedfishSettings settings) {
    try {
      SecretFile.check(settings.passwordFile());
      return List.of();
    } catch (SecretFile.Unusable e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }
}

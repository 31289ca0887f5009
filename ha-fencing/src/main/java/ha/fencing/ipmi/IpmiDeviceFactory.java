package ha.fencing.ipmi;

import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactory;
import ha.fencing.device.DeviceParameters;
import ha.fencing.device.HostResolver;
import ha.fencing.ipmi.wire.Privilege;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.system.SecretFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds devices of agent {@code ipmi}. */
public final class IpmiDeviceFactory implements DeviceFactory {
  private static final int MAX_USER = 16;

  @Override
  public String agents() {
    return "ipmi";
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    DeviceParameters in = new DeviceParameters(definition, directory);
    String user = in.text("user").orElse("");
    if (user.getBytes(StandardCharsets.UTF_8).length > MAX_USER) {
      in.problem("'user' is longer than the " + MAX_USER + " bytes that IPMI allows");
    }
    IpmiSettings settings =
        new IpmiSettings(
            HostResolver.withoutBrackets(in.text("address").orElse("")),
            in.number("port"),
            user,
            in.file("password-file").orElse(directory),
            in.file("kg-file"),
            CipherSuitePolicy.of(in.text("cipher").orElseThrow()),
            in.word("privilege", Privilege.class),
            in.duration("connect-timeout"),
            in.duration("timeout"),
            in.duration("settle"));
    List<String> problems = in.problems();
    return problems.isEmpty()
        ? new DeviceBuild.Built(new IpmiDevice(definition.id(), settings), warnings(settings))
        : new DeviceBuild.Rejected(problems);
  }

  private static List<String> warnings(IpmiSettings settings) {
    List<String> warnings = new ArrayList<>();
    try {
      SecretFile.check(settings.passwordFile());
      if (settings.kgFile().isPresent()) {
        SecretFile.check(settings.kgFile().get());
      }
    } catch (SecretFile.Unusable e) {
      warnings.add(String.valueOf(e.getMessage()));
    }
    if (settings.privilege() == Privilege.USER) {
      warnings.add("the privilege level 'user' cannot control the power");
    }
    return warnings;
  }
}

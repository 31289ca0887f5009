package ha.daemon.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.daemon.runtime.config.ConfigLoader;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.ipmi.sim.PowerSwitch;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.fencing.ipmi.wire.Privilege;
import ha.fencing.redfish.sim.SimulatedRedfish;
import ha.model.definition.Definitions;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;

/** A server with its BMC. */
final class ServerWithBmc implements PowerSwitch {
  final MemoryPower power = new MemoryPower(true);
  final AtomicInteger powerOffs = new AtomicInteger();
  final String uuid;
  final SimulatedBmc bmc;
  volatile Runnable atPowerOff = () -> {};

  ServerWithBmc(String id) {
    uuid = id + "0102030405060708090a0b0c0d0e0f";
    BmcUser user = new BmcUser("ha", "secret".getBytes(UTF_8), Privilege.OPERATOR);
    bmc = SimulatedBmc.of(this, user).guid(HexFormat.of().parseHex(uuid)).start();
  }

  /** A cluster in which this controller fences bob. */
  static Definitions redfishConfig(SimulatedRedfish bmc) {
    String yaml =
        """
        cluster: {name: test}
        nodes: {alice: {links: [127.0.0.1], fence: []}, bob: {links: [127.0.0.2], fence: [bmc]}}
        fence-devices:
          bmc: {agent: redfish, address: 127.0.0.1, port: %d, user: ha, password-file: password, certificate: %s}
        """
            .formatted(bmc.origin().port(), bmc.certificate());
    return ConfigLoader.recorded(yaml).orElseThrow();
  }

  @Override
  public boolean isOn() {
    return power.isOn();
  }

  @Override
  public void powerOn() {
    power.powerOn();
  }

  @Override
  public void powerOff() {
    atPowerOff.run();
    powerOffs.incrementAndGet();
    power.powerOff();
  }
}

package ha.fencing.ipmi;

import static ha.fencing.TestTime.await;
import static ha.fencing.TestTime.generous;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.Programs;
import ha.fencing.Programs.Ran;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.PowerSwitch;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Client and simulated BMC against programs written by others. */
class InteropTest {
  private final Path directory;
  private final Rig rig;

  InteropTest(@TempDir Path directory) {
    this.directory = directory;
    this.rig = new Rig(directory);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  /** Power commands are accepted and ignored. */
  private record Stuck(AtomicInteger readings) implements PowerSwitch {
    @Override
    public void powerOff() {}

    @Override
    public void powerOn() {}

    @Override
    public boolean isOn() {
      readings.incrementAndGet();
      return true;
    }
  }

  private Ran ipmitool(String suite, String... command) throws Exception {
    String[] all = new String[15 + command.length];
    String[] fixed = {
      "ipmitool",
      "-I",
      "lanplus",
      "-H",
      "127.0.0.1",
      "-p",
      "" + rig.bmc.port(),
      "-U",
      "admin",
      "-f",
      rig.passwordFile.toString(),
      "-C",
      suite,
      "-L",
      "OPERATOR"
    };
    System.arraycopy(fixed, 0, all, 0, 15);
    System.arraycopy(command, 0, all, 15, command.length);
    return Programs.run("", all);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3", "17"})
  @NeedsPackages
  void ipmitoolWorksWithTheSimulatedBmc(String suite) throws Exception {
    Programs.need("ipmitool", "ipmitool");
    assertThat(ipmitool(suite, "chassis", "power", "status").output()).contains("is on");
    assertThat(ipmitool(suite, "chassis", "power", "off").code()).isZero();
    await().until(() -> !rig.power.isOn()); // A BMC answers before it acts.
    assertThat(ipmitool(suite, "chassis", "power", "status").output()).contains("is off");
    assertThat(ipmitool(suite, "chassis", "power", "on").code()).isZero();
    await().until(rig.power::isOn);
    assertThat(ipmitool(suite, "chassis", "power", "status").output()).contains("is on");
    assertThat(ipmitool(suite, "mc", "info").output()).contains("IPMI Version", "2.0");
    assertThat(rig.power.offs()).isEqualTo(1);
  }

  @Test
  @NeedsPackages
  void ipmitoolNegotiatesTheBestSuite() throws Exception {
    Programs.need("ipmitool", "ipmitool");
    Ran ran =
        Programs.run(
            "",
            "ipmitool",
            "-I",
            "lanplus",
            "-H",
            "127.0.0.1",
            "-p",
            "" + rig.bmc.port(),
            "-U",
            "admin",
            "-f",
            rig.passwordFile.toString(),
            "chassis",
            "status");
    assertThat(ran.output()).contains("System Power         : on");
  }

  @Test
  @NeedsPackages
  void ipmitoolIsRefusedWithAnotherPassword() throws Exception {
    Programs.need("ipmitool", "ipmitool");
    rig.faults(BmcFaults.of(f -> f.wrongPassword = true));
    assertThat(ipmitool("17", "chassis", "power", "off").code()).isEqualTo(1);
    assertThat(rig.power.isOn()).isTrue();
  }

  @Test
  @NeedsPackages
  void fenceIpmilanWorksWithTheSimulatedBmc() throws Exception {
    Programs.need("fence_ipmilan", "fence-agents");
    String input =
        "ip=127.0.0.1\nipport=%d\nusername=admin\npassword=%s\nlanplus=1\ncipher=17\npower_wait=0\n"
            .formatted(rig.bmc.port(), Rig.PASSWORD);
    assertThat(Programs.run(input + "action=status\n", "fence_ipmilan").code()).isZero();
    assertThat(Programs.run(input + "action=off\n", "fence_ipmilan").code()).isZero();
    assertThat(rig.power.isOn()).isFalse();
    assertThat(Programs.run(input + "action=status\n", "fence_ipmilan").code()).isEqualTo(2);
    assertThat(Programs.run(input + "action=reboot\n", "fence_ipmilan").code()).isZero();
    assertThat(rig.power.isOn()).isTrue();
  }

  @Test
  @NeedsPackages
  void clientWorksWithIpmiSim() throws IOException {
    Programs.need("ipmi_sim", "openipmi");
    try (IpmiSim sim = IpmiSim.of(directory.resolve("sim"), rig.power)) {
      IpmiSettings settings = Rig.settings(sim.port(), "admin", rig.passwordFile);
      IpmiDevice device = rig.device(settings);
      // ipmi_sim refuses suite 17, so the first call must fall back to suite 3.
      assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
      assertThat(device.systemGuid(generous())).hasValue("a-guid-of-a-bmc\0".getBytes(US_ASCII));
      assertThat(rig.power.offs()).isEqualTo(1);
      assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ALREADY_OFF);
      assertThat(device.on(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
      assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.ON);
      assertThat(device.status(Rig.TARGET, generous()).detail()).contains("suite 3");
      assertThat(
              rig.device(settings.with(CipherSuitePolicy.ONLY_17))
                  .off(Rig.TARGET, generous())
                  .cause())
          .isEqualTo(Cause.CIPHER);
    }
  }

  @Test
  @NeedsPackages
  void ipmiSimTakesAnotherPassword() throws IOException {
    Programs.need("ipmi_sim", "openipmi");
    try (IpmiSim sim = IpmiSim.of(directory.resolve("sim"), rig.power)) {
      IpmiDevice former = rig.device(Rig.settings(sim.port(), "admin", rig.passwordFile));
      // ipmi_sim changes only the first 16 bytes of a password.
      FenceResult cut =
          former.changePassword(rig.secret("long", "twenty-bytes-exactly"), generous());
      assertThat(cut.cause()).isEqualTo(Cause.BAD_PASSWORD);
      assertThat(cut.detail()).contains("16 bytes or fewer", "the previous password was restored");
      assertThat(former.monitor(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
    }
  }

  @Test
  @NeedsPackages
  void ipmiSimWithAShortPasswordTakesAnother() throws IOException {
    Programs.need("ipmi_sim", "openipmi");
    Path simulator = directory.resolve("sim");
    rig.secret("password", "short");
    try (IpmiSim sim = IpmiSim.of(simulator, "short", rig.power)) {
      takesAnotherPassword(sim.port(), "sixteen-or-fewer");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sixteen-or-fewer", "twenty-bytes-exactly", "short"})
  @NeedsPackages
  void simulatedBmcTakesAnotherPassword(String fresh) throws Exception {
    takesAnotherPassword(rig.bmc.port(), fresh);
    Programs.need("ipmitool", "ipmitool");
    rig.secret("password", fresh);
    assertThat(ipmitool("17", "chassis", "power", "status").output()).contains("is on");
  }

  private void takesAnotherPassword(int port, String fresh) {
    Path file = rig.secret("fresh", fresh);
    IpmiDevice former = rig.device(Rig.settings(port, "admin", rig.passwordFile));
    IpmiDevice other = rig.device(Rig.settings(port, "admin", file));
    assertThat(other.monitor(Rig.TARGET, generous()).cause()).isEqualTo(Cause.BAD_PASSWORD);
    assertThat(former.changePassword(file, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
    assertThat(other.monitor(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
    assertThat(former.monitor(Rig.TARGET, generous()).cause()).isEqualTo(Cause.BAD_PASSWORD);
  }

  @Test
  void onlyAnAdministratorChangesPasswords() {
    Path file = rig.secret("fresh", "another");
    IpmiDevice device = rig.device(rig.settings("oper"));
    assertThat(device.changePassword(file, generous()).cause()).isEqualTo(Cause.PRIVILEGE);
    assertThat(device.monitor(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
  }

  /** A server whose power supply ignores a power-on that comes too early. */
  private static final class Hasty implements PowerSwitch {
    private final AtomicInteger ons = new AtomicInteger();
    private volatile boolean on = true;

    @Override
    public void powerOff() {
      on = false;
    }

    @Override
    public void powerOn() {
      on = ons.incrementAndGet() > 1;
    }

    @Override
    public boolean isOn() {
      return on;
    }
  }

  @Test
  @NeedsPackages
  void powerUpThatIpmiSimForgetsIsRepeated() throws IOException {
    Programs.need("ipmi_sim", "openipmi");
    Hasty power = new Hasty();
    try (IpmiSim sim = IpmiSim.of(directory.resolve("sim"), power)) {
      IpmiDevice device = rig.device(Rig.settings(sim.port(), "admin", rig.passwordFile));
      assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
      assertThat(device.on(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
      assertThat(power.ons).hasValue(2);
    }
  }

  @Test
  @NeedsPackages
  void causesAreTheSameWithIpmiSim() throws IOException {
    Programs.need("ipmi_sim", "openipmi");
    AtomicInteger readings = new AtomicInteger();
    try (IpmiSim sim = IpmiSim.of(directory.resolve("sim"), new Stuck(readings))) {
      Path wrong = Rig.secret(directory, "w", "not-it");
      assertThat(
              rig.device(Rig.settings(sim.port(), "admin", wrong))
                  .off(Rig.TARGET, generous())
                  .cause())
          .isEqualTo(Cause.BAD_PASSWORD);
      assertThat(
              rig.device(Rig.settings(sim.port(), "nobody", wrong))
                  .off(Rig.TARGET, generous())
                  .cause())
          .isEqualTo(Cause.BAD_USER);
      assertThat(
              rig.device(Rig.settings(sim.port(), "admin", rig.passwordFile))
                  .off(Rig.TARGET, Rig.endingPollsWhen(() -> readings.get() > 2))
                  .cause())
          .isEqualTo(Cause.STILL_ON);
    }
  }
}

package ha.daemon.runtime.fence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.daemon.runtime.config.ConfigLoader;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.fencing.ipmi.wire.Privilege;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how alice uses bob's BMC, which speaks IPMI on loopback. */
class FenceAdapterTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation INCARNATION = new Incarnation(7);
  private static final Duration AMPLE = Duration.ofMinutes(1);
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [bmc]}
        bob: {links: [127.0.0.2], fence: [bmc]}
      fence-devices:
        bmc: {agent: ipmi, address: 127.0.0.1, port: PORT, user: ha, password-file: password}
      """;

  private final MemoryPower power = new MemoryPower(true);
  private final List<CoreEvent> told = new CopyOnWriteArrayList<>();

  @AutoClose
  private final SimulatedBmc bmc =
      SimulatedBmc.of(power, new BmcUser("ha", "secret".getBytes(UTF_8), Privilege.OPERATOR))
          .start();

  @AutoClose private FenceAdapter edge;

  @BeforeEach
  void define(@TempDir Path directory) throws IOException {
    PrivateFiles.replace(directory.resolve("password"), "secret");
    edge = new FenceAdapter(directory, new NodeName("alice"), INCARNATION, told::add);
    edge.configure(
        ConfigLoader.recorded(YAML.replace("PORT", Integer.toString(bmc.port()))).orElseThrow());
  }

  private void checkUntil(String word) {
    edge.deviceChecks().now(BOB);
    await().atMost(AMPLE).untilAsserted(() -> assertThat(told.toString()).contains(word));
  }

  @Test
  void theCoreHearsThatASilentNodeIsOff() {
    checkUntil("ON_CONFIRMED");
    power.powerOff();

    edge.readPower(new AgreementEffect.ReadPower(BOB, INCARNATION, Duration.ZERO, AMPLE));

    CoreEvent off = new CoreEvent.ForAgreement(new AgreementEvent.PowerIsOff(BOB, INCARNATION));
    await().atMost(AMPLE).until(() -> told.contains(off));
  }

  @Test
  void theBmcOfAnotherMachineConfirmsNoFence() {
    power.powerOff();
    edge.setPeerProbe(_ -> true);
    checkUntil("bob is powered off, but bob is online");

    edge.fence(CoreEffect.Fence.now(1, BOB, INCARNATION, FenceMode.REBOOT, "lost"));

    assertThat(told)
        .filteredOn(CoreEvent.FenceProgressed.class::isInstance)
        .extracting(event -> ((CoreEvent.FenceProgressed) event).progress())
        .singleElement()
        .isInstanceOfSatisfying(
            FenceProgress.Failed.class,
            failed -> assertThat(failed.cause()).contains("bob is powered off, but bob is online"));
  }
}

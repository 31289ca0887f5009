package ha.fencing.ipmi;

import static ha.fencing.TestTime.await;
import static ha.fencing.TestTime.generous;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.TestTime;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.BmcFaults.Reply;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.Privilege;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests each failure cause of the client against a BMC with the corresponding fault. */
class IpmiDeviceTest {
  private static final Duration SHORT = Duration.ofSeconds(2);

  private final Rig rig;

  IpmiDeviceTest(@TempDir Path directory) {
    rig = new Rig(directory);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @ParameterizedTest
  @EnumSource(CipherSuitePolicy.class)
  void offIsReadBackWithEverySuite(CipherSuitePolicy suite) {
    IpmiDevice device = rig.device(rig.settings("admin").with(suite));
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.power.offs()).isEqualTo(1);
    assertThat(device.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ALREADY_OFF);
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.OFF);
    assertThat(device.on(Rig.TARGET, generous()).cause()).isEqualTo(Cause.ON_CONFIRMED);
    assertThat(device.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.ON);
    assertThat(rig.bmc.powerCommands()).as("also the power-off when it was off").isEqualTo(3);
  }

  @Test
  void operatorSuffices() {
    IpmiDevice device = rig.device(rig.settings("oper"));
    assertThat(device.monitor(Rig.TARGET, generous()).success()).isTrue();
    assertThat(device.off(Rig.TARGET, generous()).off()).isTrue();
  }

  @Test
  void suite3IsUsedOnlyAfter17WasRefused() {
    assertThat(rig.off().detail()).contains("suite 17");
    rig.faults(BmcFaults.of(f -> f.suites = Set.of(CipherSuite.SUITE_3)));
    rig.power.powerOn();
    assertThat(rig.off().detail()).contains("suite 3");
    // Remembered: the next session begins with 3 although 17 is offered again.
    rig.faults(BmcFaults.NONE);
    assertThat(rig.device().status(Rig.TARGET, generous()).detail()).contains("suite 3");
  }

  @Test
  void noCommonSuiteIsSaid() {
    rig.faults(BmcFaults.of(f -> f.suites = Set.of(CipherSuite.SUITE_3)));
    FenceResult result =
        rig.device(rig.settings("admin").with(CipherSuitePolicy.ONLY_17))
            .off(Rig.TARGET, generous());
    assertThat(result.cause()).isEqualTo(Cause.CIPHER);
    assertThat(rig.power.isOn()).isTrue();
  }

  @Test
  void wrongPasswordIsCertainAndDoesNotDowngrade() {
    rig.faults(BmcFaults.of(f -> f.wrongPassword = true));
    FenceResult result = rig.off();
    assertThat(result.cause()).isEqualTo(Cause.BAD_PASSWORD);
    rig.faults(BmcFaults.NONE);
    assertThat(rig.off().detail()).contains("suite 17");
  }

  @Test
  void unknownUserIsSaid() {
    assertThat(rig.device(rig.settings("nobody")).off(Rig.TARGET, generous()).cause())
        .isEqualTo(Cause.BAD_USER);
  }

  @Test
  void lowPrivilegeIsSaid() {
    assertThat(rig.device(rig.settings("viewer")).off(Rig.TARGET, generous()).cause())
        .isEqualTo(Cause.PRIVILEGE);
    IpmiDevice reader =
        rig.device(settings(rig.settings("viewer"), Optional.empty(), Privilege.USER));
    assertThat(reader.status(Rig.TARGET, generous()).power()).isEqualTo(PowerState.ON);
    assertThat(reader.monitor(Rig.TARGET, generous()).cause()).isEqualTo(Cause.PRIVILEGE);
    assertThat(reader.off(Rig.TARGET, generous()).cause()).isEqualTo(Cause.PRIVILEGE);
    assertThat(rig.power.isOn()).isTrue();
  }

  @Test
  void loginThatBreaksOffLeavesNoSessionOpen() {
    rig.faults(
        BmcFaults.of(f -> {
          f.sessionLimit = 1;
          f.codes = Map.of(Reply.PRIVILEGE_REFUSED, IpmiCodes.PRIVILEGE_EXCEEDS_LIMIT);
        }));
    assertThat(rig.off().cause()).isEqualTo(Cause.PRIVILEGE);

    rig.faults(BmcFaults.of(f -> f.sessionLimit = 1));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
  }

  private static IpmiSettings settings(IpmiSettings from, Optional<Path> kg, Privilege privilege) {
    return new IpmiSettings(
        from.host(),
        from.port(),
        from.user(),
        from.passwordFile(),
        kg,
        from.suite(),
        privilege,
        from.connectTimeout(),
        from.timeout(),
        from.settle());
  }

  @Test
  void kgIsUsedAndAWrongOneIsSaid() {
    InetSocketAddress free = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    try (SimulatedBmc keyed =
        SimulatedBmc.of(rig.power, BmcUser.administrator("admin", Rig.PASSWORD))
            .listen(free)
            .kg(new byte[] {1, 2, 3})
            .start()) {
      IpmiSettings settings = Rig.settings(keyed.port(), "admin", rig.passwordFile);
      assertThat(rig.device(settings).off(Rig.TARGET, generous()).cause())
          .isEqualTo(Cause.BAD_PASSWORD);
      IpmiSettings right =
          settings(settings, Optional.of(rig.secret("kg", "0x010203")), Privilege.OPERATOR);
      assertThat(rig.device(right).off(Rig.TARGET, generous()).cause())
          .isEqualTo(Cause.OFF_CONFIRMED);
    }
  }

  @Test
  void deadBmcIsUnreachableAtTheDeadline() {
    rig.faults(BmcFaults.deadOne());
    Deadline earliest = Deadline.after(Duration.ofMillis(1900));
    FenceResult result = TestTime.endingAt(SHORT, rig::off);
    assertThat(result.cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(earliest.passed()).isTrue();
  }

  /** A timeout would count as a power command that may have been carried out. */
  @Test
  void bmcThatStopsAnsweringBeforeItIsToldToSwitchIsUnreachable() {
    rig.faults(BmcFaults.of(f -> f.commandTime = Duration.ofSeconds(5)));
    assertThat(rig.off(SHORT).cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(rig.bmc.powerCommands()).isZero();
  }

  @Test
  void closedPortIsUnreachableAfterTheConnectTimeout() throws IOException {
    int port;
    try (DatagramSocket socket = new DatagramSocket(0)) {
      port = socket.getLocalPort();
    }
    IpmiSettings settings =
        IpmiSettings.of("127.0.0.1", port, "admin", rig.passwordFile)
            .withTimes(Duration.ofSeconds(1), Duration.ofSeconds(20), Duration.ZERO);
    FenceResult result = rig.device(settings).off(Rig.TARGET, generous());
    assertThat(result.cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(result.detail()).contains("port is closed");
  }

  @Test
  void lyingBmcIsNeverOff() {
    rig.faults(BmcFaults.lyingOne());
    FenceResult result = rig.off(rig.afterSomePolls());
    assertThat(result.cause()).isEqualTo(Cause.STILL_ON);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void slowPowerDropTakesOneCommand() {
    rig.faults(
        BmcFaults.of(f -> {
          f.powerDropDelay = Duration.ofSeconds(2);
          f.restartDrop = true;
        }));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void busyBmcIsAskedAgain() {
    rig.bmc.busyFor(5);
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    rig.power.powerOn();
    rig.bmc.busyFor(100_000);
    assertThat(rig.off(TestTime.frozenWhen(() -> true, Duration.ofMillis(100))).cause())
        .isEqualTo(Cause.BUSY);
  }

  @Test
  void fullSessionTableIsWaitedForThenSaid() {
    rig.faults(BmcFaults.of(f -> f.sessionLimit = 0));
    assertThat(rig.off(SHORT).cause()).isEqualTo(Cause.BUSY);
  }

  @Test
  void refusedCommandIsFailedWithItsCode() {
    rig.faults(BmcFaults.of(f -> f.chassisCompletion = IpmiCodes.UNSPECIFIED));
    FenceResult result = rig.off();
    assertThat(result.cause()).isEqualTo(Cause.FAILED);
    assertThat(result.detail()).contains("0xff");
  }

  @Test
  void notInThisStateLeavesItToThePowerState() {
    rig.faults(BmcFaults.of(f -> f.chassisCompletion = IpmiCodes.NOT_IN_THIS_STATE));
    assertThat(rig.off(rig.afterSomePolls()).cause()).isEqualTo(Cause.STILL_ON);
  }

  @Test
  void restartInTheMiddleOfASessionIsSurvived() throws Exception {
    rig.faults(BmcFaults.of(f -> f.powerDropDelay = Duration.ofSeconds(1)));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<FenceResult> result = threads.submit(() -> rig.off());
      await().until(() -> rig.bmc.powerCommands() == 1);
      rig.bmc.restart();
      assertThat(result.get().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    }
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void slowBmcIsNotTakenForAWrongPassword() {
    rig.faults(BmcFaults.of(f -> f.replyDelay = Duration.ofMillis(700)));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void blockedBmcExecutesOnce() {
    rig.faults(BmcFaults.of(f -> f.commandTime = Duration.ofMillis(600)));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  /** Three readings and the command take three seconds each. A retransmission would add more. */
  @Test
  void slowCommandsAreNotAskedTwice() {
    rig.faults(
        BmcFaults.of(f -> {
          f.commandTime = Duration.ofSeconds(3);
          f.sloppy = true;
        }));

    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.readings).as("the BMC reads once itself before it switches").hasValue(3 + 1);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void slowCommandsOfABmcWithoutPingsEndInTimeToo() {
    rig.faults(
        BmcFaults.of(f -> {
          f.commandTime = Duration.ofSeconds(2);
          f.pingless = true;
        }));
    assertThat(rig.off(Duration.ofSeconds(20)).cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void duplicatesAreHarmless() {
    rig.faults(BmcFaults.of(f -> f.duplicate = true));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @Test
  void settleTimeIsWaited() {
    IpmiSettings settings =
        rig.settings("admin").withTimes(TestTime.LONG, TestTime.LONG, Duration.ofMillis(300));
    long from = System.nanoTime();
    assertThat(rig.device(settings).off(Rig.TARGET, generous()).off()).isTrue();
    assertThat(Duration.ofNanos(System.nanoTime() - from)).isGreaterThan(Duration.ofMillis(299));
  }

  @Test
  void oneOperationAtATimePerBmc() throws Exception {
    rig.faults(BmcFaults.lyingOne());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      AtomicBoolean refused = new AtomicBoolean();
      Future<FenceResult> first = threads.submit(() -> rig.off(Rig.endingPollsWhen(refused::get)));
      await().until(() -> rig.bmc.powerCommands() == 1);
      FenceResult second = rig.off(Duration.ofMillis(200));
      refused.set(true);
      assertThat(second.cause()).isEqualTo(Cause.BUSY);
      assertThat(first.get().cause()).isEqualTo(Cause.STILL_ON);
    }
  }

  @Test
  void openSecretFileIsRefused() throws IOException {
    Files.setPosixFilePermissions(rig.passwordFile, PosixFilePermissions.fromString("rw-r-----"));
    FenceResult result = rig.off();
    assertThat(result.cause()).isEqualTo(Cause.BAD_CONFIGURATION);
    assertThat(result.detail()).contains("chmod 600");
    assertThat(result.toString()).doesNotContain(Rig.PASSWORD);
  }

  @Test
  void ipv6Works() {
    try (SimulatedBmc six =
        SimulatedBmc.of(rig.power, BmcUser.administrator("admin", Rig.PASSWORD))
            .listen(new InetSocketAddress(InetAddress.ofLiteral("::1"), 0))
            .start()) {
      IpmiSettings settings = IpmiSettings.of("::1", six.port(), "admin", rig.passwordFile);
      assertThat(rig.device(settings).off(Rig.TARGET, generous()).cause())
          .isEqualTo(Cause.OFF_CONFIRMED);
    }
  }

  @Test
  void warmUpRehearsesAnOff() {
    assertThat(IpmiWarmUp.warmUp(TestTime.LONG).cause()).isEqualTo(Cause.OFF_CONFIRMED);
  }
}

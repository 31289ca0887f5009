package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.ipmi.IpmiSettings;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.fencing.ipmi.wire.Privilege;
import ha.fencing.redfish.sim.SimulatedRedfish;
import ha.setup.JoinMessage;
import ha.setup.LocalHost;
import ha.setup.RedfishAccess;
import ha.setup.preflight.HostFacts.OwnBmc;
import ha.setup.preflight.PreflightIssue.Severity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BmcProbeTest {
  private static final String ALICE = "1b4e28ba-2fa1-11d2-883f-0016d3cca427";
  private static final String BOB = "6ba7b810-9dad-11d1-80b4-00c04fd430c8";
  private static final HostFacts alice = of("alice", ALICE);
  private static final HostFacts bob = of("bob", BOB);
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final Path password;

  BmcProbeTest(@TempDir Path directory) {
    this.password = directory.resolve("password");
  }

  private static HostFacts of(String name, String uuid) {
    return Machines.numbered(Machines.of(name), uuid, Optional.empty());
  }

  @BeforeEach
  void write() throws IOException {
    write("secret");
  }

  private void write(String secret) throws IOException {
    Files.writeString(password, secret);
    Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
  }

  private static SimulatedBmc bmc(boolean on, Privilege most, String number) {
    BmcUser user = new BmcUser("ha", "secret".getBytes(StandardCharsets.US_ASCII), most);
    return SimulatedBmc.of(new MemoryPower(on), user)
        .guid(HexFormat.of().parseHex(number.replace("-", "")))
        .start();
  }

  private List<PreflightIssue> tried(SimulatedBmc bmc, HostFacts owner) {
    IpmiSettings settings = IpmiSettings.of("127.0.0.1", bmc.port(), "ha", password);
    return BmcProbe.of(settings, owner, List.of(alice, bob), LIMIT);
  }

  @Test
  void correctBmcCausesNoFindings() {
    try (SimulatedBmc bmc = bmc(true, Privilege.OPERATOR, BOB)) {
      assertThat(tried(bmc, bob)).isEmpty();
    }
  }

  @Test
  void swappedBmcIsReportedWithItsOwner() {
    try (SimulatedBmc bmc = bmc(true, Privilege.OPERATOR, ALICE)) {
      assertThat(tried(bmc, bob))
          .singleElement()
          .satisfies(c -> {
            assertThat(c.gravity()).isEqualTo(Severity.REFUSES);
            assertThat(c.cause()).endsWith("belongs to alice: fencing bob would power off alice");
          });
    }
  }

  @Test
  void swappedBmcIsReportedEvenWithDifferentPasswords() throws IOException {
    write("of bob");
    try (SimulatedBmc bmc = bmc(true, Privilege.OPERATOR, ALICE)) {
      assertThat(tried(bmc, bob))
          .singleElement()
          .satisfies(c -> assertThat(c.remedy()).isEqualTo("swap the addresses of the two BMCs"));
    }
  }

  @Test
  void unknownUuidProvesNothing() {
    try (SimulatedBmc bmc = bmc(true, Privilege.OPERATOR, "11111111-2222-3333-4444-555555555555")) {
      assertUnproven(tried(bmc, bob));
      OwnBmc own = new OwnBmc(Optional.empty(), Optional.of(BOB.replace("-", "")));
      assertThat(tried(bmc, Machines.numbered(bob, BOB, Optional.of(own))))
          .singleElement()
          .satisfies(c -> assertThat(c.gravity()).isEqualTo(Severity.WARNS));
    }
  }

  @Test
  void serversWithoutUuidsGetAWarningInsteadOfACheckMark() {
    try (SimulatedBmc bmc = bmc(true, Privilege.OPERATOR, "0".repeat(32))) {
      assertUnproven(tried(bmc, bob));
    }
  }

  @Test
  void aUuidThatTwoServersShareProvesNothing() {
    HostFacts clone = Machines.numbered(alice, BOB, Optional.empty());
    assertUnproven(BmcProbe.whose("bmc", BOB, bob, List.of(clone)).stream().toList());
  }

  private static void assertUnproven(List<PreflightIssue> concerns) {
    assertThat(concerns)
        .singleElement()
        .satisfies(c -> {
          assertThat(c.gravity()).isEqualTo(Severity.WARNS);
          assertThat(c.cause()).startsWith("cannot tell whether").contains("belongs to bob");
        });
  }

  @Test
  void bmcThatReportsARunningServerOffIsReported() {
    try (SimulatedBmc bmc = bmc(false, Privilege.OPERATOR, BOB)) {
      assertThat(tried(bmc, bob))
          .singleElement()
          .satisfies(c -> assertThat(c.cause()).contains("is powered off, but bob is on"));
    }
  }

  @Test
  void accountThatMayOnlyReadIsRefused() {
    try (SimulatedBmc bmc = bmc(true, Privilege.USER, BOB)) {
      assertThat(tried(bmc, bob))
          .singleElement()
          .satisfies(
              c -> assertThat(c.remedy()).isEqualTo("give ha operator privilege on the BMC"));
    }
  }

  @Test
  void wrongPasswordIsReportedButNotPrinted() throws IOException {
    write("guess");
    try (SimulatedBmc bmc = bmc(true, Privilege.OPERATOR, BOB)) {
      assertThat(tried(bmc, bob))
          .singleElement()
          .satisfies(c -> {
            assertThat(c.remedy()).isEqualTo("enter the password that ha has on the BMC");
            assertThat(c.toString()).doesNotContain("guess");
          });
    }
  }

  @Test
  void redfishProvesTheOwnerToo() throws IOException {
    try (SimulatedRedfish bmc = new SimulatedRedfish(new MemoryPower(true), "secret")) {
      LocalHost host = new LocalHost(password.resolveSibling("had.yaml"));
      int port = bmc.origin().port();
      RedfishAccess access =
          new RedfishAccess(
              port, host.bmcCertificate("127.0.0.1", port).orElseThrow(), Optional.empty());
      var trial =
          new JoinMessage.TryBmc(
              "127.0.0.1", "ha", "password", bob, List.of(alice), Optional.of(access));
      assertUnproven(host.tryBmc(trial));
      bmc.behavior.uuid = "10b8a76b-ad9d-d111-80b4-00c04fd430c8"; // bob's, in SMBIOS byte order
      assertThat(host.tryBmc(trial)).isEmpty();
      bmc.behavior.uuid = ALICE;
      assertThat(host.tryBmc(trial))
          .extracting(PreflightIssue::remedy)
          .containsExactly("swap the addresses of the two BMCs");
      assertThat(bmc.commands()).isEmpty();
    }
  }
}

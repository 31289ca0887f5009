package ha.fencing.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.redfish.https.HttpMessage;
import ha.fencing.redfish.https.HttpsOrigin;
import ha.fencing.redfish.https.PinnedHttps;
import ha.fencing.redfish.https.RedfishFailure;
import ha.fencing.redfish.sim.RedfishQuirk;
import ha.fencing.redfish.sim.SimulatedRedfish;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Certificates, logins, the choice of the system, and the configuration. */
class RedfishAccessTest extends RedfishFixture {
  @Test
  void anotherCertificateGetsNoRequest() throws RedfishFailure {
    FenceDevice device = device();
    assertThat(check(device).success()).isTrue();
    bmc.renewCertificate();
    int before = bmc.requests();
    assertResult(check(device), Cause.CERTIFICATE, "hactl fence certificate bob-bmc");
    assertResult(off(device, LONG), Cause.CERTIFICATE, bmc.certificate().toString());
    assertThat(PinnedHttps.certificateOf(bmc.origin(), LONG)).isEqualTo(bmc.certificate());
    assertThat(bmc.requests()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "READ_ONLY, PRIVILEGE, role Operator",
    "UNLICENSED_SYSTEMS, PRIVILEGE, license",
    "NO_FORCE_OFF, BAD_CONFIGURATION, ForceOff",
    "NOT_READY, BUSY, SYS518",
    "NO_FREE_SESSION, BUSY, RAC0218"
  })
  void theCheckNamesTheCause(RedfishQuirk quirk, Cause cause, String detail) {
    enable(
        quirk,
        RedfishQuirk.ERROR_INFO_IS_OBJECT,
        RedfishQuirk.ACTION_INFO,
        RedfishQuirk.SESSIONS_ONLY);
    assertResult(
        device()
            .monitor(Rig.TARGET, cause == Cause.BUSY ? afterRequests(12) : Deadline.after(LONG)),
        cause,
        detail);
  }

  @Test
  void theCheckReportsTheUuidAndAConfiguredDelay() {
    bmc.behavior.powerOffDelay = Duration.ofMillis(1500);
    BmcDevice device = device();
    assertResult(check(device), Cause.ON_CONFIRMED, "delays each power-off by 1.5 s");
    assertThat(device.systemGuid(Deadline.after(LONG)).map(HexFormat.of()::formatHex))
        .contains(bmc.behavior.uuid.replace("-", ""));
  }

  @ParameterizedTest
  @EnumSource(names = {"BLOCKS_AFTER_FAILED_LOGINS", "SESSIONS_ONLY"})
  void aWrongPasswordIsTriedOncePerOperation(RedfishQuirk quirk) {
    enable(quirk, RedfishQuirk.BLOCKS_AFTER_FAILED_LOGINS);
    Rig.secret(directory, "wrong", Rig.PASSWORD + "x");
    assertResult(off(device("password-file", "wrong"), LONG), Cause.BAD_PASSWORD, "401");
    assertResult(check(device("password-file", "wrong")), Cause.BAD_PASSWORD, "401");
    assertThat(status(device()).success()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"SECOND_SYSTEM", "SECOND_PAGE"})
  void theSystemIsNeverGuessed(RedfishQuirk quirk) {
    FenceDevice device = device();
    assertThat(status(device).success()).isTrue();
    enable(quirk);
    assertResult(check(device), Cause.BAD_CONFIGURATION, "/Systems/1, /redfish/v1/Systems/other");
    assertResult(off(device, LONG), Cause.BAD_CONFIGURATION, "several systems");
    assertResult(off(device("system", "her"), LONG), Cause.BAD_CONFIGURATION, "no system 'her'");
    assertThat(bmc.commands()).isEmpty();
    assertThat(status(device("system", "/redfish/v1/Systems/other/")).off()).isTrue();
    assertResult(off(device("system", "1"), LONG), Cause.OFF_CONFIRMED, "confirmed");
  }

  @Test
  void thePathIsKeptAndIsLookedUpAgainOnlyForTheSameSystem() {
    FenceDevice device = device();
    assertThat(status(device).success()).isTrue();
    int before = bmc.requests();
    assertThat(status(device).success()).isTrue();
    assertThat(bmc.requests()).isEqualTo(before + 1);
    bmc.behavior.systemId = "System.Embedded.1";
    assertThat(status(device).success()).isTrue();
    bmc.behavior.systemId = "Self";
    bmc.behavior.uuid = UUID.randomUUID().toString();
    assertResult(off(device, LONG), Cause.BAD_CONFIGURATION, "different UUID");
  }

  @Test
  void linksAndRedirectsToAnotherServerAreNotFollowed() throws IOException {
    bmc.behavior.linkPrefix = "https://" + bmc.origin();
    assertThat(status(device()).success()).isTrue();
    try (SimulatedRedfish other = start(new MemoryPower(false))) {
      FenceDevice knowingItsPath = device();
      assertThat(status(knowingItsPath).success()).isTrue();
      enable(RedfishQuirk.REDIRECTS);
      for (String prefix :
          List.of("https://" + other.origin(), "//" + other.origin(), "http://" + bmc.origin())) {
        bmc.behavior.linkPrefix = prefix;
        assertResult(off(device(), LONG), Cause.BAD_CONFIGURATION, "another server");
        assertResult(off(knowingItsPath, LONG), Cause.BAD_CONFIGURATION, "another server");
      }
      assertThat(other.connections()).isZero();
    }
  }

  @Test
  void aResponseHasAMaximumSize() {
    for (String rest :
        List.of(
            "Content-Length: 4000000000\r\n\r\n",
            "Transfer-Encoding: chunked\r\n\r\n100001\r\n",
            "\r\n" + " ".repeat(HttpMessage.MAX_BODY + 1))) {
      InputStream in = new ByteArrayInputStream(("HTTP/1.1 200 OK\r\n" + rest).getBytes(UTF_8));
      assertThatThrownBy(() -> HttpMessage.readResponse(in)).hasMessageContaining("1 MiB");
    }
  }

  @ParameterizedTest
  @CsvSource({"'', UNREACHABLE", "HTTP/1.1 400 Bad Request, CIPHER"})
  void aDroppedConnectionIsDistinguishedFromAPortWithoutTls(String reply, Cause cause)
      throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.startVirtualThread(() -> {
        try (Socket client = server.accept()) {
          client.getOutputStream().write(reply.getBytes(UTF_8));
          client.shutdownOutput();
          client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
          // The client has reset the connection.
        }
      });
      assertThatThrownBy(() ->
              PinnedHttps.certificateOf(new HttpsOrigin("127.0.0.1", server.getLocalPort()), LONG))
          .isInstanceOfSatisfying(
              RedfishFailure.class, e -> assertThat(e.reason()).isEqualTo(cause));
    }
  }

  @Test
  void thePasswordCanBeChangedAtTheController() {
    enable(RedfishQuirk.REQUIRES_IF_MATCH);
    FenceResult refused =
        device().changePassword(Rig.secret(directory, "next", "tiny"), Deadline.after(LONG));
    assertResult(refused, Cause.BAD_CONFIGURATION, "PropertyValueFormatError");
    assertThat(refused.detail()).doesNotContain("tiny");

    Path next = Rig.secret(directory, "next", "long \"enough\": größer");
    assertThat(device().changePassword(next, Deadline.after(LONG)).success()).isTrue();
    assertThat(status(device()).cause()).isEqualTo(Cause.BAD_PASSWORD);
    assertThat(status(device("password-file", "next")).success()).isTrue();
  }

  @Test
  void allMistakesInTheConfigurationAreReported() {
    assertThat(
            build(
                    "address",
                    "https://127.0.0.1",
                    "user",
                    "a:b",
                    "certificate",
                    "AB:CD",
                    "sytem",
                    "1")
                .toString())
        .contains("without https://", "colon", "64 hexadecimal digits", "did you mean 'system'");
    assertThat(build("certificate", "").toString())
        .contains("'certificate' is missing", "--address");
    String likeOpenSsl =
        HexFormat.ofDelimiter(":")
            .withUpperCase()
            .formatHex(HexFormat.of().parseHex(bmc.certificate().hex()));
    assertThat(status(device("certificate", likeOpenSsl)).success()).isTrue();
  }

  @Test
  void theCheckSuggestsOnlyAnAllowedPowerOffDelay() {
    String delay =
        ",\"PowerOffDelaySeconds\":%d,\"PowerOffDelaySeconds@Redfish.AllowableNumbers\":[\"3:254:1\"]}";
    bmc.behavior.systemFilter = text -> text.replaceFirst("}$", delay.formatted(9));
    assertThat(check(device()).detail()).endsWith("PowerOffDelaySeconds to 3");
    bmc.behavior.systemFilter = text -> text.replaceFirst("}$", delay.formatted(3));
    assertThat(check(device()).detail()).startsWith("power on").doesNotContain("warning");
  }
}

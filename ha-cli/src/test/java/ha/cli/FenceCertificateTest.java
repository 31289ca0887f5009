package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.redfish.sim.SimulatedRedfish;
import ha.model.ledger.Revision;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl fence certificate}, with a simulated BMC whose certificate was renewed. */
class FenceCertificateTest extends CommandTest {
  private final SimulatedRedfish bmc = new SimulatedRedfish(new MemoryPower(true), "secret");
  private final String old = bmc.certificate().toString();
  private volatile String yaml =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [bmc]}
      fence-devices:
        # In rack 4.
        bmc: {agent: redfish, address: 127.0.0.1, port: %d, user: ha, password-file: p, certificate: %s}
      """
          .formatted(bmc.origin().port(), old);

  FenceCertificateTest() throws IOException {
    bmc.renewCertificate();
  }

  @BeforeEach
  void daemonCommits() {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, yaml, "root", ""));
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    List.of(),
                    request.yaml().equals(yaml) ? "" : "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.of(13L).filter(_ -> !request.dryRun()),
                    Optional.of("7.41"),
                    List.of(),
                    List.of()));
  }

  @AfterEach
  void noRequestReachedTheBmc() throws IOException {
    bmc.close();
    assertThat(bmc.requests()).isZero();
  }

  private Run certificate(String arguments) {
    return run().hactl(("fence certificate " + arguments).split(" "));
  }

  private List<String> commits() {
    return daemon().received(ApplyRequest.class).stream()
        .filter(r -> !r.dryRun())
        .map(ApplyRequest::yaml)
        .toList();
  }

  @Test
  void onlyTheFingerprintChangesAndOnlyAfterConfirmation() {
    assertThat(certificate("bmc").code()).isNotZero();
    assertThat(commits()).isEmpty();

    assertThat(certificate("bmc --yes").out())
        .contains(bmc.certificate().toString(), "revision 13");
    assertThat(commits()).containsExactly(yaml.replace(old, bmc.certificate().toString()));
  }

  @Test
  void anExpectedFingerprintReplacesTheConfirmation() {
    yaml = yaml.replace("certificate: " + old, "with: {certificate: " + old + "}");
    assertThat(certificate("bmc --yes --fingerprint " + old).code()).isEqualTo(5);
    assertThat(certificate("bmc --fingerprint " + bmc.certificate().hex()).code()).isZero();
    assertThat(commits()).containsExactly(yaml.replace(old, bmc.certificate().toString()));
  }

  @Test
  void theCurrentCertificateChangesNothing() {
    yaml = yaml.replace(old, bmc.certificate().hex().toUpperCase(Locale.ROOT));
    assertThat(certificate("bmc").out()).contains("no changes");
    assertThat(commits()).isEmpty();
  }

  @Test
  void anAddressOnlyShowsTheFingerprint() {
    assertThat(certificate("--address " + bmc.origin()).out()).isEqualTo(bmc.certificate() + "\n");
    assertThat(certificate("-o json --address " + bmc.origin()).out())
        .contains("\"certificate\"", bmc.certificate().toString());
  }

  @Test
  void mistakesAreUsageErrors() {
    for (String arguments :
        List.of(
            "",
            "other",
            "bmc --fingerprint 12",
            "--address https://" + bmc.origin(),
            "--address 127.0.0.1:99999")) {
      assertThat(certificate(arguments).code()).as(arguments).isEqualTo(2);
    }
  }
}

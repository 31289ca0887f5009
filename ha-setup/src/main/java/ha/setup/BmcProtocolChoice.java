package ha.setup;

import ha.fencing.redfish.https.HttpsOrigin;
import ha.setup.JoinMessage.TryBmc;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.List;
import java.util.Optional;

/** Finds the protocol that works with a BMC. Tries the configured one first, or else IPMI. */
record BmcProtocolChoice(
    SetupQuestions questions, BmcTester tester, CertificateReader certificates) {
  /** Checks a BMC from the server that will use it. */
  interface BmcTester {
    List<PreflightIssue> test(TryBmc trial) throws SetupFailure;
  }

  /** Reads a fingerprint from that server; empty if Redfish is not available. */
  interface CertificateReader {
    Optional<String> read(String address, int port) throws SetupFailure;
  }

  /**
   * The result of the checks.
   *
   * @param redfish empty for IPMI
   */
  record ChosenProtocol(Optional<RedfishAccess> redfish, List<PreflightIssue> issues) {
    /** A BMC that belongs to another server is wrong with every protocol. */
    private Optional<PreflightIssue> unusable() {
      return PreflightIssue.refusal(issues)
          .filter(issue -> issue.code().equals(Optional.of(SetupCode.BMC_UNUSABLE.code())));
    }
  }

  ChosenProtocol choose(TryBmc trial) throws SetupFailure {
    Optional<RedfishAccess> configured = trial.redfish();
    ChosenProtocol first = test(trial, configured);
    if (first.unusable().isEmpty()) {
      return first;
    }
    int port = configured.map(RedfishAccess::port).orElse(HttpsOrigin.DEFAULT_PORT);
    Optional<RedfishAccess> offered =
        certificates
            .read(trial.address(), port)
            .map(pin -> new RedfishAccess(port, pin, configured.flatMap(RedfishAccess::system)));
    if (offered.equals(configured) || (offered.isPresent() && !isTrusted(trial, offered.get()))) {
      return first;
    }
    ChosenProtocol second = test(trial, offered);
    if (second.unusable().isEmpty() || (offered.isPresent() && configured.isPresent())) {
      return second;
    }
    PreflightIssue one = first.unusable().get();
    PreflightIssue other = second.unusable().get();
    // Redfish comes first if it has answered, because its remedy is then more specific.
    return new ChosenProtocol(
        configured, List.of(offered.isPresent() ? both(other, one) : both(one, other)));
  }

  private static PreflightIssue both(PreflightIssue redfish, PreflightIssue ipmi) {
    return PreflightIssue.refuses(
        SetupCode.BMC_UNUSABLE,
        "over Redfish, " + redfish.cause() + "; over IPMI, " + ipmi.cause(),
        redfish.remedy());
  }

  private ChosenProtocol test(TryBmc trial, Optional<RedfishAccess> redfish) throws SetupFailure {
    return new ChosenProtocol(redfish, tester.test(trial.over(redfish)));
  }

  private boolean isTrusted(TryBmc trial, RedfishAccess offered) throws SetupFailure {
    questions
        .dialogue()
        .say(
            "The BMC of %s at %s offers HTTPS with the certificate %s"
                .formatted(trial.owner().name(), trial.address(), offered.certificate()));
    return questions.yes(
        "trust-bmc-certificate", "Trust this certificate, and log in over Redfish?", true);
  }
}

package ha.setup;

import ha.membership.links.KnownKeys;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.LinkTrial;
import ha.setup.preflight.PreflightIssue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the server that lets in (the host) and the one that comes (the applicant) say to each other.
 * The applicant begins; once it is known, the host asks and the applicant does.
 */
public sealed interface JoinMessage {
  /** Applicant: who it is, and the secret, which it says only to the right certificate. */
  record Knock(String secret, HostFacts facts) implements JoinMessage {
    @Override
    public String toString() {
      return "Knock[" + facts.name() + "]";
    }
  }

  /**
   * Host: come in; a person is being asked whether you may.
   *
   * @param account on the host's BMC
   */
  record Known(String cluster, HostFacts facts, String account) implements JoinMessage {}

  /** Either: no, and why. */
  record Refused(String why, String remedy) implements JoinMessage {}

  /**
   * Host: how is your BMC reached?
   *
   * @param complaint about the last answer; empty at first
   */
  record AskBmc(String complaint) implements JoinMessage {}

  /** Applicant: so. */
  record BmcTold(BmcAccess bmc) implements JoinMessage {}

  /** Host: what time is it? */
  record AskTime() implements JoinMessage {}

  /** Applicant: this. */
  record TimeTold(Instant time) implements JoinMessage {}

  /** Host: listen on your {@code own} addresses for mine. */
  record ListenOnLinks(List<String> own, List<String> peers, int port, String token)
      implements JoinMessage {}

  /** Applicant: I do. */
  record Listening() implements JoinMessage {}

  /** Host: begin to send, as I do. */
  record SendOnLinks() implements JoinMessage {}

  /** Applicant: this came. */
  record LinksHeard(LinkTrial.Heard heard) implements JoinMessage {}

  /** Host: keep these files. */
  record Keep(List<SetupFile> files) implements JoinMessage {}

  /** Host: could you fence {@code owner}? The password lies in {@code passwordFile} by now. */
  record TryBmc(
      String address,
      String account,
      String passwordFile,
      HostFacts owner,
      List<HostFacts> others,
      Optional<RedfishAccess> redfish)
      implements JoinMessage {
    /** The same check over Redfish, or over IPMI if the argument is empty. */
    TryBmc over(Optional<RedfishAccess> protocol) {
      return new TryBmc(address, account, passwordFile, owner, others, protocol);
    }
  }

  /** Host: read the certificate of this BMC. Sent only to versions that support Redfish. */
  record AskCertificate(String address, int port) implements JoinMessage {}

  /** Applicant: the fingerprint; empty if the BMC does not offer HTTPS. */
  record CertificateRead(Optional<String> fingerprint) implements JoinMessage {}

  /** Host: who else manages what these definitions name? */
  record LookForManagers(String definitions) implements JoinMessage {}

  /** Host: know the nodes by these keys; which is your own? */
  record AskKey(KnownKeys known) implements JoinMessage {}

  /** Applicant: this is its public half. */
  record KeyTold(String key) implements JoinMessage {}

  /** Host: start the daemon, now and at each boot. */
  record StartDaemon() implements JoinMessage {}

  /** Applicant: done, and this is what I have found. */
  record Done(List<PreflightIssue> concerns) implements JoinMessage {}

  /**
   * Host: show this to whoever sits at your side.
   *
   * @param well what is well; empty if there is a concern
   */
  record Show(String well, Optional<PreflightIssue> concern) implements JoinMessage {}

  /** Host: that was all. */
  record Farewell() implements JoinMessage {}
}

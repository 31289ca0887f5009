package ha.setup;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.membership.links.KnownKeys;
import ha.model.vm.HypervisorType;
import ha.setup.preflight.CpuSupport;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.LinkProbe;
import ha.setup.preflight.PreflightIssue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The messages between the listening server (the host) and the joining server (the applicant). The
 * applicant authenticates first. After that, the host sends requests and the applicant responds.
 */
public sealed interface JoinMessage {
  /** Applicant: its facts and the secret. Sent only after the certificate has been verified. */
  record Knock(
      String secret,
      HostFacts facts,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> witness)
      implements JoinMessage {
    @Override
    public String toString() {
      return "Knock[" + facts.name() + "]";
    }
  }

  /**
   * Host: the secret is correct, and the user is being asked to accept the applicant.
   *
   * @param account the account name on the host's BMC
   * @param withoutBmc present if the applicant is fenced in another way
   * @param vms present if the applicant is to be prepared for VMs
   * @param further present if the applicant is a new server after the second one
   */
  record Known(
      String cluster,
      HostFacts facts,
      String account,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> withoutBmc,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> vms,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<FurtherServer> further)
      implements JoinMessage {
    public Known(String cluster, HostFacts facts, String account) {
      this(cluster, facts, account, Optional.empty(), Optional.empty(), Optional.empty());
    }
  }

  /**
   * The place of a server after the second one.
   *
   * @param number 3 for the third server
   * @param links how many links each node has
   */
  record FurtherServer(int number, int links) {}

  /** Either side: aborts the join, with a reason. */
  record Refused(String why, String remedy) implements JoinMessage {}

  /**
   * Host: requests the applicant's BMC address and credentials.
   *
   * @param complaint the problem with the previous answer; empty at first
   */
  record AskBmc(String complaint) implements JoinMessage {}

  /** Applicant: the response to {@link AskBmc}. */
  record BmcTold(BmcAccess bmc) implements JoinMessage {}

  /** Host: the applicant is to become the witness. It agrees with {@link Done}. */
  record BecomeWitness() implements JoinMessage {}

  /** Host: requests the applicant's current time. */
  record AskTime() implements JoinMessage {}

  /** Applicant: the response to {@link AskTime}. */
  record TimeTold(Instant time) implements JoinMessage {}

  record AskCpu(HypervisorType hypervisor, List<String> models) implements JoinMessage {}

  record CpuTold(CpuSupport cpu) implements JoinMessage {}

  /** Host: open the link test sockets on the addresses in {@code own}. */
  record ListenOnLinks(List<String> own, List<String> peers, int port, String token)
      implements JoinMessage {}

  /** Applicant: the link test sockets are open. */
  record Listening() implements JoinMessage {}

  /** Host: start sending test packets. */
  record SendOnLinks() implements JoinMessage {}

  /** Applicant: the result of the link test. */
  record LinksHeard(LinkProbe.Heard heard) implements JoinMessage {}

  /** Host: store these files. */
  record Keep(List<SetupFile> files) implements JoinMessage {}

  /** Host: test the BMC of {@code owner}. {@code passwordFile} has already been stored. */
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

  /** Host: find other software that manages the resources in this configuration. */
  record LookForManagers(String definitions) implements JoinMessage {}

  /** Host: store these node keys, and return the applicant's key. */
  record AskKey(KnownKeys known) implements JoinMessage {}

  /** Applicant: its public key. */
  record KeyTold(String key) implements JoinMessage {}

  /** Host: start the daemon, now and at each boot. */
  record StartDaemon() implements JoinMessage {}

  /** Applicant: the request is complete, with these issues. */
  record Done(List<PreflightIssue> concerns) implements JoinMessage {}

  /**
   * Host: show a message to the applicant's user.
   *
   * @param well a success message; empty if there is an issue
   */
  record Show(String well, Optional<PreflightIssue> concern) implements JoinMessage {}

  /** Host: the join is complete. */
  record Farewell() implements JoinMessage {}
}

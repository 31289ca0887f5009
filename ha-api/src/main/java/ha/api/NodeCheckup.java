package ha.api;

import ha.model.DeviceId;
import ha.model.FixedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The result of a daemon's checks of its own host, for {@code hactl doctor}.
 *
 * @param at the node's clock when the checks ended
 * @param findings the problems of this host alone, and the facts that could not be collected
 * @param software the versions of DRBD and the hypervisor by name, if they are present
 * @param certificates only those whose expiry would break something
 * @param backup absent if no backup is recorded
 */
public record NodeCheckup(
    Instant at,
    List<DoctorFinding> findings,
    List<LinkInterface> links,
    SortedMap<String, String> software,
    List<CertificateExpiry> certificates,
    Optional<LastBackup> backup) {
  /** A daemon reports an error if its checks take longer. */
  public static final Duration TIMEOUT = Duration.ofSeconds(20);

  public NodeCheckup {
    findings = List.copyOf(findings);
    links = List.copyOf(links);
    software = FixedMap.copyOf(software);
    certificates = List.copyOf(certificates);
  }

  /** The network interface of a cluster link. A link has the same number on every node. */
  public record LinkInterface(int number, String name, String address, int mtu) {}

  /** The expiry of the certificate of a fence device or, without a device, of the web console. */
  public record CertificateExpiry(Optional<DeviceId> device, Instant expires) {}
}

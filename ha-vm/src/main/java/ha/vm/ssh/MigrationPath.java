package ha.vm.ssh;

import ha.agents.vm.VmParameters;
import ha.host.libvirt.LibvirtDriver;
import ha.host.xen.XenDriver;
import ha.model.Incarnation;
import ha.storage.host.StorageTools;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The connection to the hypervisor of a peer, as a live migration makes it.
 *
 * @param uri the VM's {@code migration-uri}
 */
record MigrationPath(
    MigrationSsh.SshEnd own,
    MigrationSsh.SshEnd peer,
    Incarnation incarnation,
    boolean xen,
    Optional<String> uri) {
  // These two limit the time until a firewall that drops packets is reported.
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** {@code needsSetup} is true if new keys could help. */
  record PathFault(String text, boolean needsSetup) {}

  /** A healthy path needs one login. After a failure, its two parts are tested separately. */
  Optional<PathFault> test(StorageTools tools, boolean failedBefore) throws InterruptedException {
    // Another URI may bypass the login, which images and TPMs still need.
    if (!failedBefore
        && uri.isEmpty()
        && MigrationSsh.error(tools, FIRST_TIMEOUT, query()).isEmpty()) {
      return Optional.empty();
    }
    Optional<String> login = MigrationSsh.error(tools, TIMEOUT, onPeer(List.of("true")));
    if (login.isPresent()) {
      return Optional.of(
          new PathFault(
              "root cannot log in to %s (%s)".formatted(peer.node(), login.get()),
              MigrationSsh.needsSetup(login.get())));
    }
    return MigrationSsh.error(tools, TIMEOUT, query())
        .map(cause ->
            new PathFault(
                "root can log in to %s, but cannot reach its hypervisor (%s)"
                    .formatted(peer.node(), cause),
                false));
  }

  private List<String> query() {
    return xen
        ? onPeer(XenDriver.XL.info().words())
        : new LibvirtDriver(VmParameters.migrationUri(uri, peer.address())).activeNames().words();
  }

  private List<String> onPeer(List<String> words) {
    return MigrationSsh.command(peer, CONNECT_TIMEOUT, words);
  }
}

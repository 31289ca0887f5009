package ha.setup;

import ha.membership.links.KnownKeys;
import ha.membership.links.NodeKey;
import ha.model.definition.Definitions;
import ha.setup.JoinMessage.TryBmc;
import ha.setup.preflight.HostPreflight;
import ha.setup.preflight.LinkProbe;
import ha.setup.preflight.PreflightIssue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The host that is being set up as a node. */
public interface NewNode {
  /** Runs the host's preflight checks. */
  HostPreflight survey();

  /** Lines that report what this server has and lacks for running VMs. */
  List<String> vmReadiness();

  /** The content of a file beside {@code had.yaml}, if it is there. */
  Optional<String> read(String name) throws SetupFailure;

  /** Writes a private file beside {@code had.yaml}. A previous one is saved as {@code …old}. */
  void keep(SetupFile file) throws SetupFailure;

  /** Gives a file its earlier content again; without one, deletes the file. */
  void revert(String name, Optional<String> content) throws SetupFailure;

  /** Makes the cluster's key unless there is one. */
  void makeKey() throws SetupFailure;

  /** Stores the other nodes' keys. Returns this node's public key, and creates it if necessary. */
  NodeKey introduce(KnownKeys others) throws SetupFailure;

  /** Opens the sockets for a link test. */
  Links listen(String node, List<String> own, int port, String token);

  /** Tests whether this host could fence another one. The password file must already exist. */
  List<PreflightIssue> tryBmc(TryBmc trial);

  /** The fingerprint of a BMC's certificate; empty if the BMC does not offer HTTPS. */
  Optional<String> bmcCertificate(String address, int port);

  /** Finds other software on this host that manages the cluster's resources. */
  List<PreflightIssue> managers(Definitions definitions);

  /** True if systemd has this unit, or cannot be queried. */
  boolean hasUnit(String unit);

  /** Makes the replicas of an earlier installation visible to LVM. Passes on each volume group. */
  default Optional<PreflightIssue> findOldReplicas(Consumer<String> found) {
    return Optional.empty();
  }

  /** True if this program is installed. */
  boolean hasProgram(String name);

  /**
   * Asks for the changes that VMs need on this host, and makes them.
   *
   * @param number 1 on the first server, 2 on the second one, and so on
   * @param keepsLinks true if the server needs no advice about a second link
   */
  void prepareForVms(SetupQuestions questions, int number, boolean keepsLinks) throws SetupFailure;

  /** True if this host has a volume group for the disks of VMs. */
  default boolean storesVms() {
    return false;
  }

  /** Starts the daemon, now and at each boot. */
  void startDaemon() throws SetupFailure;

  /** An open link test. */
  interface Links extends AutoCloseable {
    /** Sends test packets to the peers, and returns what was received. */
    LinkProbe.Heard run(List<String> peers, Duration limit);

    @Override
    void close();
  }
}

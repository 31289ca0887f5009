package ha.setup;

import ha.membership.links.KnownKeys;
import ha.membership.links.NodeKey;
import ha.model.definition.Definitions;
import ha.setup.JoinMessage.TryBmc;
import ha.setup.preflight.HostPreflight;
import ha.setup.preflight.LinkTrial;
import ha.setup.preflight.PreflightIssue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The machine that is to become a node. */
public interface FutureNode {
  /** As it is. */
  HostPreflight survey();

  /** Lines that report what this server has and lacks for running VMs. */
  List<String> vmReadiness();

  /** The content of a file beside {@code had.yaml}, if it is there. */
  Optional<String> read(String name) throws SetupFailure;

  /** Keeps a file there, for its owner only; another one in its place is kept as {@code …old}. */
  void keep(SetupFile file) throws SetupFailure;

  /** Gives a file its earlier content again; without one, deletes the file. */
  void revert(String name, Optional<String> content) throws SetupFailure;

  /** Makes the cluster's key unless there is one. */
  void makeKey() throws SetupFailure;

  /** Will know the other nodes by these keys; makes its own unless it has one, and shows it. */
  NodeKey introduce(KnownKeys others) throws SetupFailure;

  /** Listens on its links. */
  Links listen(String node, List<String> own, int port, String token);

  /** Whether it could fence another machine; the password lies in a file beside the others. */
  List<PreflightIssue> tryBmc(TryBmc trial);

  /** The fingerprint of a BMC's certificate; empty if the BMC does not offer HTTPS. */
  Optional<String> bmcCertificate(String address, int port);

  /** Who else manages here what the cluster is to manage. */
  List<PreflightIssue> managers(Definitions definitions);

  /** Whether systemd knows such a unit here; also if it cannot be asked. */
  boolean hasUnit(String unit);

  /** Starts the daemon, now and at each boot. */
  void startDaemon() throws SetupFailure;

  /** Its links while they are tried. */
  interface Links extends AutoCloseable {
    /** Sends to those addresses and hears what comes. */
    LinkTrial.Heard run(List<String> peers, Duration limit);

    @Override
    void close();
  }
}

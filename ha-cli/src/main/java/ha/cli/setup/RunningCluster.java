package ha.cli.setup;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.KeyAcceptance;
import ha.api.NodeKeyList;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.Revision;
import ha.model.vm.VmRecord;
import ha.setup.ClusterYaml;
import ha.setup.SetupFailure;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The configuration of a running cluster. Changes go through {@code hactl apply}. */
final class RunningCluster implements ClusterYaml {
  private final Context context;
  private final Session session;

  RunningCluster(Context context, Session session) {
    this.context = context;
    this.session = session;
  }

  Context context() {
    return context;
  }

  Session session() {
    return session;
  }

  /**
   * The configuration of the local daemon; empty if no daemon is running.
   *
   * @throws SetupFailure if the daemon has no configuration yet, and blocks the setup's port
   */
  static Optional<ClusterYaml> here(Context context) throws SetupFailure {
    Session session = new Session(context);
    if (session.attempt(Endpoints.HERE).done().isEmpty()) {
      return Optional.empty();
    }
    if (session.attempt(Endpoints.CONFIG, new Queries.OfRevision(Optional.empty()))
            instanceof Reply.Failed<Revision>(ApiError error)
        && error.kind() == ApiError.Kind.NOT_FOUND) {
      throw new SetupFailure(
          SetupCode.CLUSTER_NOT_FORMED,
          "the daemon is already running but is still waiting for the other servers, so there is no"
              + " cluster yet",
          "run 'systemctl stop had', then run this command again");
    }
    return Optional.of(new RunningCluster(context, session));
  }

  /** Describes what {@code hactl init} adds to this cluster. {@code away} are its offline nodes. */
  static String letsIn(Collection<NodeName> nodes, Collection<NodeName> away) {
    if (away.isEmpty()) {
      return letsIn(nodes);
    }
    return letsIn(nodes) + ", or a replacement for " + Phrases.any(away);
  }

  private static String letsIn(Collection<NodeName> nodes) {
    String names = Phrases.all(nodes);
    return switch (nodes.size()) {
      case 1 -> names + " is already a single-node cluster; this command adds a second server";
      case 2 -> names + " already form a cluster; this command adds a third server";
      default -> names + " already form a cluster; this command adds another server";
    };
  }

  /** The nodes that have been members and are now offline. */
  static List<NodeName> away(ClusterStatus status) {
    return status.nodes().stream()
        .filter(node ->
            switch (node.standing()) {
              case LOST, LEFT, FENCED -> true;
              case MEMBER, JOINING, LEAVING, UNSEEN -> false;
            })
        .map(NodeStatus::name)
        .toList();
  }

  @Override
  public boolean misses(String node) {
    return away(session.status()).stream().map(NodeName::value).anyMatch(node::equals);
  }

  @Override
  public String read() {
    return session.revision(Optional.empty()).yaml();
  }

  @Override
  public void write(YamlChange change, String why) throws SetupFailure {
    Revision base = session.revision(Optional.empty());
    change.requireBase(
        base.yaml(),
        "%s has applied %s%s"
            .formatted(
                base.author(),
                Revision.label(base.number()),
                base.reason().isEmpty() ? "" : " (" + base.reason() + ")"),
        "check the changes with 'hactl config history' and 'hactl config show'");
    try {
      Path file = Files.createTempFile("hactl-init", ".yaml");
      try {
        Files.writeString(file, change.after());
        List<String> words =
            List.of(
                "apply",
                file.toString(),
                "--reason",
                why,
                "--base=" + base.number(),
                "--allow-loss=unchecked");
        if (NestedCommand.run(context, words) != ExitCode.OK) {
          throw new SetupFailure(
              SetupCode.SETUP_CONFIG_INVALID, "the configuration was not changed", "hactl status");
        }
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR, "cannot write a temporary file: " + e.getMessage(), "");
    }
  }

  /**
   * A lost node cannot be replaced: it may still run resources, and its fence would hit the new
   * one.
   */
  @Override
  public List<PreflightIssue> against(String node) {
    return session.status().nodes().stream()
        .filter(known -> known.name().value().equals(node))
        .flatMap(known ->
            switch (known.standing()) {
              case MEMBER, JOINING, LEAVING ->
                  Stream.of(
                      PreflightIssue.refuses(
                          SetupCode.ALREADY_A_NODE,
                          node + " is already a member",
                          "run the command on the server that you want to add; if you already ran"
                              + " it on the correct server, give that server a unique name:"
                              + " hostnamectl set-hostname NAME"));
              case LOST ->
                  Stream.of(
                      PreflightIssue.refuses(
                          SetupCode.REPLACED_NODE_NOT_OFF,
                          "the former "
                              + node
                              + " is unreachable and not confirmed to be powered off",
                          "make sure that it is powered off, then run: hactl fence confirm "
                              + node));
              case LEFT, FENCED, UNSEEN -> Stream.<PreflightIssue>empty();
            })
        .toList();
  }

  @Override
  public SortedMap<NodeName, String> keys() {
    Reply<NodeKeyList> reply = session.attempt(Endpoints.NODE_KEYS);
    // A daemon without this endpoint has no node keys. Any other error is fatal, because the daemon
    // would reject the new node.
    if (reply instanceof Reply.Failed<NodeKeyList>(ApiError error)
        && error.kind() != ApiError.Kind.NOT_FOUND) {
      throw new CommandFailure(error);
    }
    if (!(reply instanceof Reply.Done<NodeKeyList>(NodeKeyList keys)) || keys.known().isEmpty()) {
      return new TreeMap<>();
    }
    SortedMap<NodeName, String> all = new TreeMap<>(keys.known());
    all.put(keys.node(), keys.key());
    return all;
  }

  @Override
  public void accept(String node, String key) {
    session.ask(Endpoints.ACCEPT_KEY, new KeyAcceptance(new NodeName(node), key));
  }

  @Override
  public boolean inForce() {
    return true;
  }

  @Override
  public List<VmRecord> vms() {
    return session
        .attempt(Endpoints.MANAGED_VOLUMES)
        .done()
        .map(ManagedVolumeList::vms)
        .orElse(List.of());
  }
}

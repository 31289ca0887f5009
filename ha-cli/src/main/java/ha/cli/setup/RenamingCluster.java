package ha.cli.setup;

import ha.api.Endpoints;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.NodeName;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.setup.ClusterYaml;
import ha.setup.NodeRename;
import ha.setup.SetupFailure;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A running cluster as it will be when a server has taken over the entry of another one. */
record RenamingCluster(RunningCluster cluster, NodeRename rename, Revision base)
    implements ClusterYaml {
  @Override
  public String read() throws SetupFailure {
    return rename.applyTo(base.yaml());
  }

  /**
   * Unlike {@code hactl apply}, this waits for no job. The new server is still waiting to start.
   */
  @Override
  public void write(YamlChange change, String why) throws SetupFailure {
    var request =
        new VolumeRequest.AdmitSuccessor(new NodeName(rename.to()), base.number(), change.after());
    try {
      new JobStarter(cluster.context(), new JobOptions()).send(request, false);
    } catch (CommandFailure e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID, e.error().message(), Fix.text(e.error().fixes()));
    }
  }

  @Override
  public List<PreflightIssue> against(String node) {
    if (cluster.session().definitions().nodes().containsKey(new NodeName(node))) {
      return List.of(
          PreflightIssue.refuses(
              SetupCode.ALREADY_A_NODE,
              node + " is the name of another node",
              "hostnamectl set-hostname NAME"));
    }
    return cluster.session().ask(Endpoints.MANAGED_VOLUMES).volumes().stream()
            .anyMatch(volume ->
                (volume.hasClusterFileSystem() || volume.hasFiles())
                    && volume.nodes().contains(new NodeName(rename.from())))
        ? List.of(
            PreflightIssue.refuses(
                SetupCode.NODE_NOT_REPLACEABLE,
                "a cluster file system cannot move to a node with another name",
                "hostnamectl set-hostname " + rename.from()))
        : cluster.against(rename.from());
  }

  @Override
  public boolean inForce() {
    return true;
  }

  @Override
  public SortedMap<NodeName, String> keys() {
    return cluster.keys();
  }

  @Override
  public void accept(String node, String key) {
    cluster.accept(node, key);
  }

  @Override
  public List<VmRecord> vms() {
    return cluster.vms();
  }

  @Override
  public Optional<String> formerName() {
    return Optional.of(rename.from());
  }
}

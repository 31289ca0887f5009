package ha.setup;

import ha.setup.preflight.PreflightIssue;
import java.util.List;

/** The configuration of a cluster that has not started yet. */
public record ClusterFile(NewNode machine) implements ClusterYaml {
  @Override
  public String read() throws SetupFailure {
    return machine.read(FirstServer.DEFINITIONS).orElse("");
  }

  @Override
  public void write(YamlChange change, String why) throws SetupFailure {
    change.requireBase(read(), "someone has edited " + FirstServer.DEFINITIONS, "check that file");
    machine.keep(new SetupFile(FirstServer.DEFINITIONS, change.after()));
  }

  @Override
  public List<PreflightIssue> against(String node) {
    return List.of();
  }

  @Override
  public boolean inForce() {
    return false;
  }
}

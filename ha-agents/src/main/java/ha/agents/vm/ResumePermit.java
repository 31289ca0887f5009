package ha.agents.vm;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.ClusterView;

/**
 * Decides whether a paused VM may be resumed for its shutdown. A copy that a migration has left
 * behind must never run, because its memory is older than its disks.
 */
public final class ResumePermit {
  private final ActiveMark mark;
  private final ClusterView cluster;

  public ResumePermit(AgentSettings settings) {
    this.mark = new ActiveMark(settings, "vm-resumable");
    this.cluster = settings.cluster();
  }

  /** Records that the VM was seen running on this node, or that a migration has delivered it. */
  public void grant(AgentCall call) {
    if (!mark.isSet(call)) {
      mark.set(call); // Without the mark, a paused VM is only stopped by force.
    }
  }

  public AgentResult revoke(AgentCall call) {
    return mark.clear(call);
  }

  /** Runs an outgoing migration. Only a plain failure proves that the VM has stayed here. */
  public AgentResult during(AgentCall call, AgentResult.Part migration)
      throws InterruptedException {
    AgentResult result = AgentResult.inOrder(() -> revoke(call), migration);
    if (result instanceof AgentResult.Failed) {
      grant(call);
    }
    return result;
  }

  public boolean isGranted(AgentCall call) {
    return mark.isSet(call);
  }

  /** Also requires that the cluster knows of no copy on another node. */
  public boolean allows(AgentCall call) {
    return isGranted(call)
        && cluster.picture().stream()
            .flatMap(picture -> picture.copies().stream())
            .noneMatch(
                copy -> copy.base().equals(call.resource()) && !copy.node().equals(call.node()));
  }
}

package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.ClusterView.Facts;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.drbd.Drbd.Found;
import ha.host.drbd.DrbdState;
import ha.model.definition.AgentRef;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Wraps LINBIT's OCF agent for DRBD, which sets only promotion scores. The cluster also needs the
 * replica's state, and must learn when an outdated replica has caught up. Otherwise that replica
 * would never be promoted again.
 */
public record LinbitAgent(ResourceAgent agent, AgentSettings settings, Path system)
    implements ResourceAgent {
  /** Wraps {@code agent} if it is LINBIT's DRBD agent; otherwise returns it unchanged. */
  public static ResourceAgent of(AgentRef ref, ResourceAgent agent, AgentSettings settings) {
    return ref.provider().equals(Optional.of("linbit")) && ref.type().equals("drbd")
        ? new LinbitAgent(agent, settings, Path.of("/"))
        : agent;
  }

  @Override
  public AgentDescription describe() {
    return agent.describe();
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.START));
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.STOP));
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.MONITOR));
  }

  @Override
  public AgentResult perform(AgentCall call) throws InterruptedException {
    Optional<String> resource = call.parameter("drbd_resource");
    if (resource.isEmpty()) {
      return agent.perform(call);
    }
    Drbd drbd = new Drbd(call, resource.get(), system);
    ReplicaMarks marks = new ReplicaMarks(settings.cluster(), call, drbd);
    if (call.operation() == Operation.START
        && drbd.look() instanceof Found.Absent
        && marks.beforeAttach() instanceof AgentResult.Failed failed) {
      return failed;
    }
    AgentResult result = agent.perform(call);
    Facts facts = settings.cluster().facts();
    switch (drbd.look()) {
      case Found.There(DrbdState state) -> {
        new ReplicaAttributes(call, drbd).publishState(state, "");
        marks.update(state, DrbdPeers.of(facts, call, drbd.configuration(state)));
      }
      case Found.Absent absent -> ReplicaAttributes.forgetState(call);
      case Found.Unclear unclear -> {}
    }
    return result;
  }
}

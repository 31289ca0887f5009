package ha.agents.contract;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AttributeSink;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An agent with a resource to test it on.
 *
 * @param parameters parameters with which the resource can be started
 * @param bare only the parameters that identify the resource, to simulate a lost configuration
 * @param timeout the timeout of each operation
 */
public record TestBench(
    ResourceAgent agent,
    AgentRef ref,
    ResourceId resource,
    NodeName node,
    SortedMap<String, String> parameters,
    SortedMap<String, String> bare,
    AttributeSink attributes,
    Commands commands,
    Duration timeout) {
  public TestBench {
    parameters = FixedMap.copyOf(parameters);
    bare = FixedMap.copyOf(bare);
  }

  TestBench with(SortedMap<String, String> others) {
    return new TestBench(agent, ref, resource, node, others, bare, attributes, commands, timeout);
  }

  TestBench with(Commands others) {
    return new TestBench(agent, ref, resource, node, parameters, bare, attributes, others, timeout);
  }

  /** A copy with a different operation timeout. */
  TestBench within(Duration other) {
    return new TestBench(agent, ref, resource, node, parameters, bare, attributes, commands, other);
  }

  /** Calls the agent. */
  public AgentResult perform(Operation operation) throws InterruptedException {
    return agent.perform(
        new AgentCall(
            resource,
            ref,
            operation,
            Duration.ZERO,
            parameters,
            new TreeMap<>(),
            timeout,
            MonoClock.SYSTEM.now().plus(timeout),
            new Term(1),
            node,
            Optional.of(node),
            Optional.of(node),
            attributes,
            commands,
            MonoClock.SYSTEM));
  }
}

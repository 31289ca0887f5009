package ha.agents;

/** An agent's metadata, or the reason why it is unavailable. */
public sealed interface AgentDescription permits AgentMetadata, AgentDescription.Unavailable {
  /** The agent exists, but its metadata could not be read. */
  record Unavailable(String reason) implements AgentDescription {}
}

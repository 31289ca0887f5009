package ha.setup;

import ha.setup.preflight.HostFacts;

/**
 * A server that came with the code; closing it ends the conversation.
 *
 * @param from its address
 */
public record JoinRequest(HostFacts facts, String from, JoinConnection connection)
    implements AutoCloseable {
  @Override
  public void close() {
    connection.close();
  }
}

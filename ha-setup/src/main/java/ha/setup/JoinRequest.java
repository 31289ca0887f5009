package ha.setup;

import ha.setup.preflight.HostFacts;

/**
 * A server that has presented the join code. Closing the request closes its connection.
 *
 * @param from the server's IP address
 */
public record JoinRequest(HostFacts facts, String from, JoinConnection connection)
    implements AutoCloseable {
  @Override
  public void close() {
    connection.close();
  }
}

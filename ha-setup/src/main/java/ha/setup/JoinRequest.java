package ha.setup;

import ha.setup.preflight.HostFacts;

/**
 * A server that has presented the join code. Closing the request closes its connection.
 *
 * @param witness whether it has asked to become the witness
 * @param from the server's IP address
 */
public record JoinRequest(HostFacts facts, boolean witness, String from, JoinConnection connection)
    implements AutoCloseable {
  @Override
  public void close() {
    connection.close();
  }
}

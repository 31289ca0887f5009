package ha.api;

/**
 * Confirms that a request is committed. It has not been executed yet.
 *
 * @param cursor the position for {@link Queries.OfProgress#since}. When a later progress page
 *     reports that the cluster is settled, the request has been executed as far as possible.
 * @param text describes the accepted request in one sentence
 */
public record OrderAccepted(String cursor, String text) {}

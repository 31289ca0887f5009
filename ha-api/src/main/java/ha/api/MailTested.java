package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.SortedMap;

/**
 * The response to a {@link MailSetup}: the mail server has accepted a test from every node.
 *
 * @param results for each node, a sentence with the answer of the mail server
 */
public record MailTested(SortedMap<NodeName, String> results) {
  public MailTested {
    results = FixedMap.copyOf(results);
  }
}

package ha.model.ledger;

import ha.model.NodeName;
import ha.model.event.NodeEvents;
import ha.model.message.Code;
import ha.model.message.Coded;
import ha.model.message.Described;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the facts that released versions recorded only as text. These texts are a frozen format.
 * They are used only where the typed field is absent.
 */
public final class LegacyText {
  /** Released daemons count the power-offs of a node by this part of a fence confirmation. */
  public static final String POWERED_OFF = "is off, read back";

  /** The same for a node that had no power before it was fenced. */
  public static final String ALREADY_OFF = "was off already";

  /** Released daemons recognize a fence test by this start of its reason. */
  public static final String FENCE_TEST = "test of the fencing of ";

  private static final String NO_HEARTBEAT = " has not heard it for ";

  private LegacyText() {}

  static Optional<Boolean> poweredOff(String confirmation) {
    if (confirmation.contains(POWERED_OFF)) {
      return Optional.of(true);
    }
    return confirmation.contains(ALREADY_OFF) ? Optional.of(false) : Optional.empty();
  }

  static boolean isFenceTest(String reason) {
    return reason.startsWith(FENCE_TEST);
  }

  /** The reason of a fence request without the words that mark it as a test. */
  static String withoutTestMark(String reason, NodeName node) {
    String mark = FENCE_TEST + node;
    return reason.startsWith(mark)
        ? reason.substring(mark.length()).replaceFirst("^: ", "")
        : reason;
  }

  static String lossCause(String how) {
    return how.contains(NO_HEARTBEAT) ? NodeLoss.Cause.NO_HEARTBEAT.name() : "";
  }

  /** The event with a code and fields, if it has none and is of a kind that programs look for. */
  static HistoryEvent typed(HistoryEvent e) {
    if (e.code().isPresent() || e.resource().isPresent()) {
      return e;
    }
    TreeMap<String, String> fields = new TreeMap<>();
    Optional<Code> code = kind(e, fields).map(Coded::of);
    return code.isEmpty()
        ? e
        : new HistoryEvent(
            e.position(),
            e.at(),
            e.text(),
            e.resource(),
            e.node(),
            e.author(),
            e.gravity(),
            code,
            fields);
  }

  private static Optional<Class<? extends Described>> kind(
      HistoryEvent e, Map<String, String> fields) {
    String text = e.text();
    String node = e.node().map(NodeName::value).orElse("");
    String members = ", members ";
    String lost = node + " lost: ";
    String asks = node + " asks to be fenced: ";
    if (node.isEmpty() && text.startsWith("term ") && text.contains(members)) {
      fields.put(
          "members", text.substring(text.indexOf(members) + members.length()).replace(' ', ','));
      return Optional.of(NodeEvents.TermBegan.class);
    }
    if (node.isEmpty()) {
      return Optional.empty();
    }
    if (text.startsWith(lost)) {
      fields.put("reason", text.substring(lost.length()));
      fields.put("cause", lossCause(text));
      return Optional.of(NodeEvents.NodeLost.class);
    }
    if (text.startsWith(asks)) {
      fields.put("reason", text.substring(asks.length()));
      return Optional.of(NodeEvents.LeaderAsksForFence.class);
    }
    if (text.startsWith("fencing " + node + " failed: ")) {
      return Optional.of(NodeEvents.FenceFailed.class);
    }
    if (text.startsWith("fencing " + node)) {
      return Optional.of(NodeEvents.FenceStarted.class);
    }
    return text.startsWith(node + " is off: ")
        ? Optional.of(NodeEvents.FenceConfirmed.class)
        : Optional.empty();
  }
}

package ha.policy.facts;

import ha.model.snapshot.Fingerprint;
import ha.model.snapshot.GuestDigest;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares the parameters of a recorded operation with the configured ones. */
public final class ParameterComparison {
  /** A trailing wildcard in the name of a secret parameter. */
  public static final String ANY = "*";

  private static final String TIMEOUT = "CRM_meta_timeout";

  private final DecisionFacts facts;
  private final Resource r;
  private final OperationRecord op;
  private final Map<String, String> extra;
  private final SortedMap<String, String> given;

  private ParameterComparison(
      DecisionFacts facts, Resource r, Node node, OperationRecord op, Optional<Node> host) {
    this.facts = facts;
    this.r = r;
    this.op = op;
    // Pacemaker compares every non-recurring operation with the current start parameters.
    boolean asStart =
        op.interval().isZero() && Fingerprint.isPacemaker(op.given().parametersDigest());
    String operation = asStart ? "start" : op.operation();
    this.extra = OperationOptions.parameters(facts, r, operation, op.interval(), node);
    this.given = OperationOptions.given(facts, r, node, extra, host);
  }

  /** The effect of a parameter change. */
  public enum Verdict {
    SAME,
    /** The change requires a restart. */
    RESTART,
    OTHER
  }

  /** Classifies the change, ignoring secrets. */
  public static Verdict of(
      DecisionFacts facts, Resource r, Node node, OperationRecord op, Optional<Node> host) {
    ParameterComparison comparison = new ParameterComparison(facts, r, node, op, host);
    return comparison.openOnesAreSame() ? Verdict.SAME : comparison.verdict();
  }

  /** Whether any parameter differs, including secrets. False if the digest is unknown. */
  static boolean differs(
      DecisionFacts facts, Resource r, Node node, OperationRecord op, Optional<Node> host) {
    return Fingerprint.isKnown(op.given().parametersDigest())
        && new ParameterComparison(facts, r, node, op, host).verdict() != Verdict.SAME;
  }

  private boolean openOnesAreSame() {
    if (op.given().openDigest().isEmpty()) {
      return false;
    }
    if (GuestDigest.appliesTo(op.agent())) {
      // The first test avoids parsing an unchanged definition.
      return facts.fingerprints.matches(op.given().parametersDigest(), given)
          || GuestDigest.matches(op.given().openDigest(), op.agent(), op.resource(), given);
    }
    TreeMap<String, String> open = new TreeMap<>(given);
    for (String secret : op.given().secretParameters()) {
      if (secret.endsWith(ANY)) {
        String beginning = secret.substring(0, secret.length() - ANY.length());
        open.keySet().removeIf(name -> name.startsWith(beginning));
      } else {
        open.remove(secret);
      }
    }
    return facts.fingerprints.matches(op.given().openDigest(), open);
  }

  private Verdict verdict() {
    if (!op.given().restartDigest().isEmpty() && op.given().restartParameters().isPresent()) {
      SortedMap<String, String> kept = new TreeMap<>(given);
      kept.keySet().retainAll(op.given().restartParameters().get());
      if (!facts.fingerprints.matches(op.given().restartDigest(), kept)) {
        return Verdict.RESTART;
      }
    }
    boolean known = Fingerprint.isKnown(op.given().parametersDigest());
    if (known && facts.fingerprints.matches(op.given().parametersDigest(), withTimeout())) {
      return Verdict.SAME;
    }
    return op.interval().isZero() && !extra.isEmpty() ? Verdict.RESTART : Verdict.OTHER;
  }

  /** Pacemaker's digest of a recurring operation includes its timeout. */
  private SortedMap<String, String> withTimeout() {
    if (op.interval().isZero() || !Fingerprint.isPacemaker(op.given().parametersDigest())) {
      return given;
    }
    Duration timeout = OperationOptions.timeout(facts, r, op.operation(), op.interval());
    SortedMap<String, String> all = new TreeMap<>(given);
    all.put(TIMEOUT, Long.toString(timeout.toMillis()));
    return all;
  }
}

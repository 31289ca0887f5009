package ha.api;

/** From the best to the worst. */
public enum VerdictResult {
  YES,
  /** No fault is known, but some evidence is missing or too old. */
  NOT_VERIFIED,
  NO
}

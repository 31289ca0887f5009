package ha.cli.situation;

/** What a file came to. */
sealed interface SimulatedCase permits SimulatedPlan, SimulatedCase.Unreadable {
  /** What the situation is called. */
  String name();

  /** The file could not be read, or does not fit what is imagined. */
  record Unreadable(String name, String error) implements SimulatedCase {}
}

package ha.cli.situation;

/** The result of simulating one input. */
sealed interface SimulatedCase permits SimulatedPlan, SimulatedCase.Unreadable {
  /** The name of the input. */
  String name();

  /** The file could not be read, or does not match the simulated events. */
  record Unreadable(String name, String error) implements SimulatedCase {}
}

package ha.simulation.commands;

/** Ends a sequence at the first violation. */
final class BrokenRule extends RuntimeException {
  private static final long serialVersionUID = 1;

  final String rule;

  BrokenRule(String rule, String text) {
    super(text);
    this.rule = rule;
  }
}

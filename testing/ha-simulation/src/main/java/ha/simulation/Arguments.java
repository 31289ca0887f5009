package ha.simulation;

import ha.model.key.Spelling;
import java.util.Optional;

/**
 * The command-line options.
 *
 * @param from the first seed
 * @param one the only seed to run
 * @param nodes the number of nodes; 0 means random
 * @param witness the last of three nodes is a witness
 * @param variants run each broken variant until it is detected
 * @param shrink whether to minimize the fault schedule of a violation
 */
record Arguments(
    long seeds,
    long from,
    Optional<Long> one,
    boolean traced,
    int nodes,
    boolean witness,
    RunKind kind,
    Variant variant,
    boolean variants,
    Generator generator,
    int threads,
    boolean shrink,
    boolean keepGoing) {
  /** The kind of run. FAULTS is the default, and an option selects each of the others. */
  enum Generator {
    FAULTS,
    ROUGH,
    COMPARE,
    PAUSES,
    YEAR,
    COMMANDS;

    boolean canShrink() {
      return this == FAULTS || this == COMMANDS;
    }
  }

  static final String USAGE =
      """
      Usage: simulate [--seeds N] [--from SEED] [--nodes 2..32 | --witness] [--threads N]
                      [--volume | --vms] [--variant NAME] [--keep-going] [--no-shrink]
             simulate --seed SEED [--trace] [--nodes 2..32 | --witness]
                      [--volume | --vms] [--variant NAME]
             simulate --setups [--seeds N] [--from SEED] [--seed SEED [--trace]]
             simulate --variants [--seeds N]
             simulate --compare [--seeds N] [--from SEED] [--seed SEED [--trace]]
                          simulate --pauses [--seeds N] [--from SEED] [--seed SEED [--trace]]
             simulate --year [--seeds N] [--from SEED] [--seed SEED]
             simulate --commands [--seeds N] [--from SEED] [--seed SEED] [--no-shrink]
             simulate --rough [--seeds N] [--from SEED] [--nodes N]
      """;

  /**
   * Parses the arguments.
   *
   * @throws IllegalArgumentException with the reason, if they are invalid
   */
  static Arguments read(String... args) {
    long seeds = 100;
    long from = 1;
    Optional<Long> one = Optional.empty();
    boolean traced = false;
    int nodes = 0;
    boolean witness = false;
    RunKind kind = RunKind.SERVICES;
    Variant variant = Variant.SOUND;
    boolean variants = false;
    Generator generator = Generator.FAULTS;

    int threads = 2;
    boolean shrink = true;
    boolean keepGoing = false;
    for (int i = 0; i < args.length; i++) {
      String arg = args[i];
      switch (arg) {
        case "--trace" -> traced = true;
        case "--witness" -> witness = true;
        case "--volume" -> kind = RunKind.VOLUME;
        case "--vms" -> kind = RunKind.VMS;
        case "--setups" -> kind = RunKind.SETUPS;
        case "--variants" -> variants = true;
        case "--compare" -> generator = Generator.COMPARE;
        case "--pauses" -> generator = Generator.PAUSES;
        case "--year" -> generator = Generator.YEAR;
        case "--commands" -> generator = Generator.COMMANDS;
        case "--rough" -> generator = Generator.ROUGH;
        case "--no-shrink" -> shrink = false;
        case "--keep-going" -> keepGoing = true;
        case "--seeds" -> seeds = number(args, ++i, 1, Long.MAX_VALUE);
        case "--from" -> from = number(args, ++i, 0, Long.MAX_VALUE);
        case "--seed" -> one = Optional.of(number(args, ++i, 0, Long.MAX_VALUE));
        case "--nodes" -> nodes = (int) number(args, ++i, 2, 32);
        case "--threads" -> threads = (int) number(args, ++i, 1, 256);
        case "--variant" -> variant = variant(args, ++i);
        default -> throw new IllegalArgumentException("unknown argument " + arg);
      }
    }
    return new Arguments(
        seeds,
        from,
        one,
        traced,
        nodes,
        witness,
        kind,
        variant,
        variants,
        generator,
        threads,
        shrink && generator.canShrink(),
        keepGoing);
  }

  boolean commands() {
    return generator == Generator.COMMANDS;
  }

  /** The command line that repeats one seed with a trace. */
  String again(long seed) {
    return "simulate --seed "
        + seed
        + " --trace"
        + (generator == Generator.FAULTS ? "" : " --" + Spelling.of(generator))
        + (witness ? " --witness" : "")
        + (kind == RunKind.SERVICES ? "" : " --" + Spelling.of(kind))
        + (nodes > 0 ? " --nodes " + nodes : "")
        + (variant.equals(Variant.SOUND) ? "" : " --variant " + variant.name());
  }

  private static Variant variant(String[] args, int index) {
    String name = value(args, index);
    return Variant.named(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no variant "
                    + name
                    + "; known are "
                    + Variant.broken().stream().map(Variant::name).toList()));
  }

  private static String value(String[] args, int index) {
    if (index >= args.length) {
      throw new IllegalArgumentException(args[index - 1] + " needs a value");
    }
    return args[index];
  }

  private static long number(String[] args, int index, long least, long most) {
    String text = value(args, index);
    try {
      long number = Long.parseLong(text);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below, like a number that is out of range.
    }
    throw new IllegalArgumentException(
        args[index - 1] + " " + text + ": a number from " + least + " to " + most + " is expected");
  }
}

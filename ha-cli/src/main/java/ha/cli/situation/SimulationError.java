package ha.cli.situation;

import ha.model.message.Coded;

/** The errors of {@code hactl simulate} and {@code hactl explain}. */
enum SimulationError implements Coded {
  INVALID_SIMULATION_FILE,

  SIMULATION_INTERRUPTED,
  UNKNOWN_CODE
}

package ha.cli.situation;

import ha.model.message.Coded;

/** The errors of {@code hactl simulate} and {@code hactl explain}. */
enum SimulationError implements Coded {
  INVALID_SIMULATION_OPTION,
  UNKNOWN_NAME_IN_SIMULATION,
  INVALID_SIMULATION_FILE,
  SNAPSHOT_NOT_SAVED,
  SIMULATION_INTERRUPTED,
  UNKNOWN_CODE
}

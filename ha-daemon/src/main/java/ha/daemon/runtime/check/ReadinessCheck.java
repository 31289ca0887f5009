package ha.daemon.runtime.check;

import ha.core.controller.state.HostProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** One check of this host. It only reports. Its methods may block. */
interface ReadinessCheck {
  /**
   * A text that changes when the result may have changed. Empty if the check starts no program, and
   * can therefore run each time.
   */
  default Optional<String> inputs(CheckedServer server) {
    return Optional.empty();
  }

  /** How long the check waits after this node's last start, stop, probe or migration. */
  default Duration quietPeriod() {
    return Duration.ZERO;
  }

  /** True if a run could disturb a package update, and should wait until the inputs are stable. */
  default boolean awaitsStableInputs() {
    return false;
  }

  /** True if a run should wait, unless the inputs have changed or the last run has failed. */
  default boolean postponesRoutineRun(CheckedServer server) {
    return false;
  }

  /** The problem to report while {@link #inputs} blocks, as it does on a hanging mount. */
  default Optional<HostProblem> whileBlocked() {
    return Optional.empty();
  }

  /**
   * Returns the first problem.
   *
   * @throws IOException if the result is unknown, for example after a timeout
   */
  Optional<HostProblem> run(CheckedServer server) throws IOException, InterruptedException;
}

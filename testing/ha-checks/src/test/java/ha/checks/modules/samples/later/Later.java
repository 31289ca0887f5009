package ha.checks.modules.samples.later;

import ha.checks.modules.samples.finished.Finished;

final class Later {
  private Later() {}

  static void overwrite(Finished former) {
    former.found = 1;
  }
}

package ha.e2e;

import ha.testing.Needs;

/** Loop devices. */
final class Loops {
  private Loops() {}

  /** Skips the test where there are none, and fails it in CI. */
  static void need() {
    Needs.root();
    Tool.Result free = Tool.run("losetup", "--find");
    if (free.exitCode() != 0) {
      Needs.missing("there are no loop devices here: " + free.said());
    }
  }

  /** Attaches the file, and returns the name of its loop device. */
  static String attach(java.nio.file.Path image) {
    need();
    Tool.Result made =
        Tool.run(
            "losetup",
            "--find",
            "--show",
            "--direct-io=on",
            "--sector-size",
            "4096",
            image.toString());
    if (made.exitCode() != 0) {
      made = Tool.run("losetup", "--find", "--show", image.toString());
    }
    if (made.exitCode() != 0) {
      Needs.missing("no loop device can be made here: " + made.said());
    }
    return made.said();
  }

  static void detach(String device) {
    Tool.run("losetup", "--detach", device);
  }
}

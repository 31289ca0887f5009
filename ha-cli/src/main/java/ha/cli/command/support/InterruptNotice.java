package ha.cli.command.support;

import ha.cli.Context;

/**
 * Says, should a command be interrupted while it only looks on, that what it ordered stands. The
 * signal ends this process; the cluster does not hear of it.
 */
final class InterruptNotice {
  private final Thread hook;

  InterruptNotice(Context context) {
    hook =
        Thread.ofPlatform()
            .unstarted(() -> {
              context
                  .err()
                  .println(
                      "\nThe command stands, and the cluster goes on with it: hactl status -w");
              context.err().flush();
            });
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** The command looks no longer on. */
  void takeBack() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // Interrupted at this very moment: it is being said.
    }
  }
}

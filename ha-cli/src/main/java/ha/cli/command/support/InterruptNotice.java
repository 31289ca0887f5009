package ha.cli.command.support;

import ha.cli.Context;

/** Prints a notice if a signal, such as Ctrl-C, ends the process before {@link #cancel}. */
public final class InterruptNotice {
  private final Thread hook;

  public InterruptNotice(Context context, String notice) {
    hook =
        Thread.ofPlatform()
            .unstarted(() -> {
              context.err().println("\n" + notice);
              context.err().flush();
            });
    Runtime.getRuntime().addShutdownHook(hook);
  }

  public void cancel() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is already exiting, and the notice is being printed.
    }
  }
}

package ha.cli;

import java.util.concurrent.Callable;

/** A command of another module, found by {@link java.util.ServiceLoader}. */
public interface HactlCommand {
  String name();

  /**
   * Creates the command on demand, once for each run. The object must have picocli's
   * {@code @Command} annotation and return an {@link ExitCode}. It and its subcommands inherit
   * {@code --help} and {@code --version}.
   */
  Callable<Integer> create(Context context);
}

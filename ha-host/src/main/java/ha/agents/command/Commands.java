package ha.agents.command;

import ha.model.MonoTime;
import java.io.IOException;
import java.util.function.Consumer;

/** Runs programs. */
@FunctionalInterface
public interface Commands {
  /**
   * Runs {@code command} until it exits. If {@code deadline} passes or the caller is interrupted,
   * the program and its children are killed.
   */
  CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException;

  /**
   * Runs a command {@linkplain Command#forParsing for parsing}. If it fails, the outcome has its
   * error output instead, unless that is blank.
   */
  default CommandOutcome query(Command command, MonoTime deadline) throws InterruptedException {
    return run(command.forParsing(), deadline);
  }

  /**
   * Keeps {@code command} running, and delivers each output line on a separate thread. After each
   * restart, the program's initial output is delivered again.
   */
  default Following follow(Command command, Consumer<String> lines) {
    return Following.NONE;
  }

  /** Starts a program whose standard streams the caller reads and writes. */
  default PipedProgram open(Command command) throws IOException {
    throw new IOException(command + " cannot be connected to pipes on this host");
  }
}

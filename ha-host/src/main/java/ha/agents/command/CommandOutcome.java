package ha.agents.command;

import ha.model.secret.ReplicaSecret;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** How a program ended. */
public sealed interface CommandOutcome {
  /** The program's output. If it is too long, the middle is omitted. */
  String output();

  /** True if {@code line} is the marker for omitted output. */
  static boolean isCut(String line) {
    return CapturedOutput.isCut(line);
  }

  /** The program exited with an exit code. */
  record Exited(int code, String output, Duration took) implements CommandOutcome {
    /** The output of a failure goes into messages. That of a success is only parsed. */
    public Exited {
      output = code == 0 ? output : ReplicaSecret.masked(output);
    }
  }

  /** The program was killed by a signal that we did not send. */
  record Signalled(int signal, String output) implements CommandOutcome {
    public Signalled {
      output = ReplicaSecret.masked(output);
    }
  }

  /**
   * The program and its children were killed at the deadline.
   *
   * @param running the PID, name and state of each process that was still running
   * @param survivors processes that could not be killed, such as those blocked on a failed disk
   */
  record Expired(String output, List<String> running, List<String> survivors)
      implements CommandOutcome {
    public Expired {
      output = ReplicaSecret.masked(output);
      running = List.copyOf(running);
      survivors = List.copyOf(survivors);
    }

    /** Describes the timeout in one sentence. */
    public String sentence(Duration timeout) {
      return "not finished after "
          + timeout.toMillis()
          + " ms; processes killed: "
          + (running.isEmpty() ? "nothing" : String.join(", ", running))
          + (survivors.isEmpty()
              ? ""
              : "; processes that could not be killed: " + String.join(", ", survivors));
    }
  }

  /** The program could not be started. */
  record NotStarted(String reason) implements CommandOutcome {
    /** The errno(3) messages of temporary resource shortages, such as EAGAIN and ENOMEM. */
    private static final Pattern SHORTAGE =
        Pattern.compile(
            "Resource temporarily unavailable|Cannot allocate memory|Too many open files"
                + "|Text file busy");

    /** True if the failure is temporary, so a retry may succeed. */
    public boolean passes() {
      return SHORTAGE.matcher(reason).find();
    }

    @Override
    public String output() {
      return "";
    }
  }
}

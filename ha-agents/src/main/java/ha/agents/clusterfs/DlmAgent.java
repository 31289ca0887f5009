package ha.agents.clusterfs;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentTable;
import ha.agents.ParameterValues;
import ha.agents.ResourceAgent;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code dlm_controld}, and stops it only when no file system needs it. */
public final class DlmAgent implements ResourceAgent {
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration ASK = Duration.ofSeconds(10);
  private static final String ARGUMENTS = "arguments";
  private static final Pattern QUORATE = Pattern.compile("\\bquorate (\\d)");

  static final AgentMetadata METADATA = AgentTable.of("dlm");

  private final DlmHost host;

  public DlmAgent(Path system) {
    this.host = new DlmHost(system);
  }

  @Override
  public AgentDescription describe() {
    return METADATA;
  }

  @Override
  public AgentResult validate(AgentCall call) {
    ParameterValues.of(METADATA, call);
    return AgentResult.OK;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    try {
      if (host.daemons().isEmpty()) {
        List<String> left = host.lockspaces();
        return left.isEmpty()
            ? AgentResult.NOT_RUNNING
            : AgentResult.failed(
                "dlm_controld has exited and left these lockspaces uncontrolled: "
                    + left
                    + "; reboot this node to clear them");
      }
    } catch (IOException e) {
      return new Unknown("cannot list the processes of this host: " + e.getMessage());
    }
    Answer status = new ToolRun(call).readWithin(ASK, List.of("dlm_tool", "status"));
    return switch (status) {
      case Answer.Lost lost when lost.result() instanceof TimedOut -> lost.result();
      case Answer.Lost lost -> new Unknown(lost.result().reason());
      case Answer.Exited exited when !exited.ok() ->
          AgentResult.failed("dlm_controld is running, but " + exited.words("dlm_tool status"));
      case Answer.Exited exited -> quorate(exited.output());
    };
  }

  /**
   * Whether a file system can take distributed locks.
   *
   * @param cluster the required cluster name; empty to accept any
   */
  public AgentResult givesLocks(AgentCall call, Optional<String> cluster)
      throws InterruptedException {
    return switch (monitor(call)) {
      case NotRunning n ->
          AgentResult.failed(
              "dlm_controld is not running; first start a dlm resource on this node (a clone that"
                  + " is ordered before this resource)");
      case Ok ok when ok.degraded() ->
          AgentResult.failed(ok.reason() + "; the lock manager needs quorum to grant locks");
      case Ok ok -> cluster.map(this::hasJoined).orElse(AgentResult.OK);
      case AgentResult other -> other;
    };
  }

  private AgentResult hasJoined(String wanted) {
    String joined = host.cluster();
    return joined.isEmpty() || joined.equals(wanted)
        ? AgentResult.OK
        : AgentResult.failed(
            "the file system was created for the cluster '"
                + wanted
                + "', but Corosync's cluster name is '"
                + joined
                + "'; change the name in corosync.conf, or change it in the file system with"
                + " 'tunegfs2 -o locktable'");
  }

  /** Interprets the output of {@code dlm_tool status}. */
  static AgentResult quorate(String status) {
    Matcher quorate = QUORATE.matcher(status);
    if (!quorate.find()) {
      return new Unknown("dlm_tool status does not report whether Corosync is quorate");
    }
    return quorate.group(1).equals("1")
        ? AgentResult.OK
        : new Ok(true, "dlm_controld is running, but Corosync is not quorate");
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    validate(call);
    AgentResult now = monitor(call);
    if (!(now instanceof NotRunning)) {
      return now;
    }
    ToolRun tools = new ToolRun(call);
    return AgentResult.inOrder(
        () -> configured(call),
        () -> result("modprobe dlm", tools.change("modprobe", "dlm")),
        () ->
            host.hasConfiguration()
                ? AgentResult.OK
                : result(
                    "mount of configfs",
                    tools.change("mount", "-t", "configfs", "configfs", "/sys/kernel/config")),
        () -> result("dlm_controld", tools.changeBy(call.deadline(), command(call))),
        () -> awaitQuorum(call));
  }

  private AgentResult awaitQuorum(AgentCall call) throws InterruptedException {
    while (true) {
      AgentResult seen = monitor(call);
      if (seen.equals(AgentResult.OK)) {
        return seen;
      }
      if (!call.pause(POLL)) {
        return new TimedOut(
            seen instanceof Ok
                ? seen.reason()
                : "dlm_controld is not responding: " + seen.reason());
      }
    }
  }

  /**
   * Checks that DLM waits for fencing. After a node loss, GFS2 would hang without a fence handler,
   * and would resume too early with fencing disabled.
   */
  private AgentResult configured(AgentCall call) {
    try {
      return host.asksWhoIsOff(call.parameter(ARGUMENTS).orElse(""))
          ? AgentResult.OK
          : new Failed(
              Kind.NOT_INSTALLED,
              "dlm_controld is not configured to wait for fencing; add this line to"
                  + " /etc/dlm/dlm.conf: 'fence_all /usr/share/ha/dlm/had-fence-node' (the"
                  + " directory is /opt/ha/dlm in an installation without packages), and do not"
                  + " disable enable_fencing (-f) or enable_startup_fencing (-s)");
    } catch (IOException e) {
      return AgentResult.failed("dlm.conf cannot be read: " + e.getMessage());
    }
  }

  private static List<String> command(AgentCall call) {
    List<String> words = new ArrayList<>(List.of("dlm_controld"));
    for (String word : call.parameter(ARGUMENTS).orElse("").split("\\s+", -1)) {
      if (!word.isEmpty()) {
        words.add(word);
      }
    }
    return words;
  }

  private static AgentResult result(String what, Answer answer) {
    return answer instanceof Answer.Exited exited && !exited.ok()
        ? AgentResult.failed(exited.words(what) + "; is Corosync running?")
        : answer.result(what);
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    try {
      List<String> used = host.lockspaces();
      if (!used.isEmpty()) {
        return AgentResult.failed(
            "lockspaces are in use: "
                + used
                + "; stop the file systems first (order them after this resource)");
      }
      while (true) {
        List<Long> daemons = host.daemons();
        if (daemons.isEmpty()) {
          return AgentResult.OK;
        }
        List<String> words = new ArrayList<>(List.of("kill", "-TERM"));
        daemons.forEach(pid -> words.add(Long.toString(pid)));
        Answer killed = new ToolRun(call).changeBy(call.deadline(), words);
        if (killed instanceof Answer.Lost lost) {
          return lost.result();
        }
        if (killed instanceof Answer.Exited exited
            && !exited.ok()
            && host.daemons().containsAll(daemons)) {
          return AgentResult.failed(exited.words("kill"));
        }
        if (!host.daemons().isEmpty() && !call.pause(POLL)) {
          return new TimedOut("dlm_controld did not exit when asked to stop: process " + daemons);
        }
      }
    } catch (IOException e) {
      return new Unknown("cannot read the state of the lock manager: " + e.getMessage());
    }
  }
}

package ha.agents.xen;

import static ha.host.xen.XenDriver.XL;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Unknown;
import ha.agents.Seen;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.host.ToolText;
import ha.host.xen.Domain;
import ha.host.xen.DomainList;
import ha.host.xen.XenInfo;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs {@code xl} for one operation, locally or on another host over SSH. */
final class Hypervisor {
  private static final Duration LOOK = Duration.ofSeconds(15);
  private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_CONNECT_TIMEOUT = Duration.ofSeconds(60);

  /** A host that is busy with a migration of ten minutes may take a minute to answer. */
  private static final int CONNECT_SHARE = 10;

  /** The exit code for an error of ssh itself (ssh(1)). */
  private static final int SSH_FAILED = 255;

  private final AgentCall call;
  private final ToolRun tools;
  private final List<String> prefix;
  private final String where;
  private final Duration connect;
  private final List<String> steps = new ArrayList<>();

  private Hypervisor(AgentCall call, List<String> prefix, String where) {
    this.call = call;
    this.tools = new ToolRun(call);
    this.prefix = List.copyOf(prefix);
    this.where = where;
    this.connect = connectTimeout(call);
  }

  static Hypervisor here(AgentCall call) {
    return new Hypervisor(call, List.of(), "here");
  }

  /** Uses batch mode, because a password prompt would block until the deadline. */
  private static List<String> ssh(Duration connect) {
    return List.of("ssh", "-o", "BatchMode=yes", "-o", "ConnectTimeout=" + connect.toSeconds());
  }

  private static Duration connectTimeout(AgentCall call) {
    Duration share = call.share(CONNECT_SHARE, MAX_CONNECT_TIMEOUT);
    return Durations.max(share, MIN_CONNECT_TIMEOUT);
  }

  /**
   * The hypervisor of another host.
   *
   * @param host a plain name or address, which is passed to ssh unchanged
   */
  static Hypervisor at(AgentCall call, String host) {
    List<String> prefix = new ArrayList<>(ssh(connectTimeout(call)));
    prefix.addAll(List.of("--", host));
    return new Hypervisor(call, prefix, "on " + host);
  }

  /** The queries so far, with their durations: {@code xl list -v on bob 5.0 s, ...}. */
  String steps() {
    return String.join(", ", steps);
  }

  private Answer ask(List<String> words) throws InterruptedException {
    MonoTime began = call.clock().now();
    // No operation can continue without the local answer, so it may take all the remaining time.
    Answer answer =
        tools.readWithin(prefix.isEmpty() ? call.remaining() : LOOK.plus(connect), command(words));
    long millis = call.clock().now().since(began).toMillis();
    steps.add(
        "%s %s %d.%d s"
            .formatted(String.join(" ", words), where, millis / 1000, millis / 100 % 10));
    return answer;
  }

  private String words(Answer.Exited exited, String tool) {
    boolean byShell = !prefix.isEmpty() && exited.code() == SSH_FAILED;
    return exited.words(tool)
        + (byShell
            ? "; this is an ssh error. Test the connection as root with: "
                + String.join(" ", command(List.of("true")))
            : "");
  }

  /** Lists the host's domains. */
  Seen<List<Domain>> look() throws InterruptedException {
    return switch (ask(XL.domains().words())) {
      case Answer.Lost lost when lost.result() instanceof Failed failed -> unknown(failed.reason());
      case Answer.Lost lost -> new Seen.Unclear<>(lost.result());
      case Answer.Exited exited when !exited.ok() -> unknown(words(exited, "xl list " + where));
      case Answer.Exited(int _, String output) -> {
        Optional<List<Domain>> domains = XL.domains().tryRead(output);
        yield domains.isPresent()
            ? new Seen.Known<>(domains.get())
            : unknown(
                "xl list " + where + " printed an incomplete list" + DomainList.strange(output));
      }
    };
  }

  private static Seen<List<Domain>> unknown(String reason) {
    return new Seen.Unclear<>(new Unknown(reason));
  }

  /** The configuration of a running domain, as JSON. */
  Optional<String> dump(int id) throws InterruptedException {
    return tools.query(call.remaining().dividedBy(2), XL.json("" + id));
  }

  /** Has no values if the command fails. */
  XenInfo info() throws InterruptedException {
    return ask(XL.info().words()).written().flatMap(XL.info()::tryRead).orElse(XenInfo.UNKNOWN);
  }

  /** Whether a file or device exists; empty if the check fails. */
  Optional<Boolean> has(String path) throws InterruptedException {
    // sshd passes the command to a shell, so the path must be quoted.
    String word = prefix.isEmpty() ? path : "'" + path.replace("'", "'\\''") + "'";
    Answer answer = ask(List.of("test", "-e", word));
    return answer instanceof Answer.Exited exited && exited.code() <= 1
        ? Optional.of(exited.ok())
        : Optional.empty();
  }

  /** Runs an {@code xl} command that makes a change. */
  AgentResult change(List<String> words) throws InterruptedException {
    Answer answer = tools.change(command(words));
    if (answer instanceof Answer.Exited(int code, String output)) {
      answer = new Answer.Exited(code, XL.firstErrors(output));
    }
    return answer.result("xl " + words.get(1) + " " + where);
  }

  /** Migrates a domain to another host. The result reflects only the exit code of {@code xl}. */
  AgentResult migrate(int id, String host, MonoTime deadline) throws InterruptedException {
    return tools.changeBy(deadline, XL.migrate(id, ssh(connect), host)).result("xl migrate");
  }

  private List<String> command(List<String> words) {
    return ToolText.concat(prefix, words);
  }
}

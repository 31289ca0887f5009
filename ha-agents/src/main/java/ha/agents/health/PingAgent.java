package ha.agents.health;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.AgentTable;
import ha.agents.ParameterValues;
import ha.agents.ResourceAgent;
import ha.agents.Tools;
import ha.agents.WrongParameter;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Pings a list of hosts. Runs as a clone, so that each node measures its own connectivity. */
public final class PingAgent implements ResourceAgent {
  private static final String HOST = "[A-Za-z0-9][A-Za-z0-9.:%_-]*|::1?";
  private static final String USUAL_ATTRIBUTE = "connectivity";

  static final AgentMetadata METADATA = AgentTable.of("ping");

  private final ActiveMark mark;

  public PingAgent(AgentSettings settings) {
    this.mark = new ActiveMark(settings, "ping");
  }

  /** The parsed parameters. */
  private record Wanted(List<String> hosts, String attribute, ParameterValues values) {
    static Wanted of(AgentCall call) {
      ParameterValues values = ParameterValues.of(METADATA, call);
      List<String> hosts = List.of(values.need("hosts").strip().split("[,\\s]+"));
      for (String host : hosts) {
        if (!host.matches(HOST)) {
          throw new WrongParameter(
              "parameter 'hosts': '" + host + "' is neither a name nor an address");
        }
      }
      String attribute = values.need("attribute");
      if (!attribute.matches("[A-Za-z_][A-Za-z0-9_.-]*")) {
        throw new WrongParameter(
            "parameter 'attribute': '" + attribute + "' is not a valid attribute name");
      }
      return new Wanted(hosts, attribute, values);
    }

    /** Sets the attribute from the number of responding hosts. */
    void tell(AgentCall call, int there) {
      long worth = there * values.integer("multiplier");
      call.attributes().set(attribute, Optional.of(Long.toString(worth)));
    }
  }

  @Override
  public AgentDescription describe() {
    return METADATA;
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    Wanted wanted = Wanted.of(call);
    // Mark first: a failed start also sets the attribute, and only a stop removes it.
    AgentResult noted = mark.set(call);
    return noted instanceof AgentResult.Ok ? measure(call, wanted) : noted;
  }

  @Override
  public AgentResult stop(AgentCall call) {
    if (mark.isSet(call)) {
      call.attributes().set(call.parameter("attribute").orElse(USUAL_ATTRIBUTE), Optional.empty());
    }
    return mark.clear(call);
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    if (!mark.isSet(call)) {
      return AgentResult.NOT_RUNNING;
    }
    return call.parameter("hosts").isEmpty() ? AgentResult.OK : measure(call, Wanted.of(call));
  }

  @Override
  public AgentResult reload(AgentCall call) throws InterruptedException {
    return monitor(call);
  }

  @Override
  public AgentResult validate(AgentCall call) {
    Wanted.of(call);
    return AgentResult.OK;
  }

  @Override
  public void forecast(AgentCall call) {
    Wanted wanted = Wanted.of(call);
    wanted.tell(call, wanted.hosts().size());
  }

  /** Pings all hosts in parallel. */
  private static AgentResult measure(AgentCall call, Wanted wanted) throws InterruptedException {
    List<AtomicReference<Optional<CommandOutcome>>> answers = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (String host : wanted.hosts()) {
      AtomicReference<Optional<CommandOutcome>> answer = new AtomicReference<>(Optional.empty());
      answers.add(answer);
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .name("ping " + host)
              .start(() -> answer.set(ask(call, wanted, host))));
    }
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      threads.forEach(Thread::interrupt);
      throw e;
    }
    return judge(call, wanted, answers.stream().map(AtomicReference::get).toList());
  }

  private static Optional<CommandOutcome> ask(AgentCall call, Wanted wanted, String host) {
    try {
      return Optional.of(call.run(question(wanted, host)));
    } catch (InterruptedException e) {
      return Optional.empty();
    }
  }

  private static Command question(Wanted wanted, String host) {
    long attempts = Math.clamp(wanted.values().integer("attempts"), 1, 100);
    double seconds = Math.max(0.1, wanted.values().duration("timeout").toMillis() / 1000.0);
    double longest = seconds + (attempts - 1) * 0.5;
    return Tools.command(
        "ping",
        "-n",
        "-q",
        "-i",
        "0.5",
        "-c",
        "1",
        "-w",
        Long.toString(Math.max(1, Math.round(Math.ceil(longest)))),
        "-W",
        Double.toString(seconds),
        "--",
        host);
  }

  private static AgentResult judge(
      AgentCall call, Wanted wanted, List<Optional<CommandOutcome>> answers) {
    List<String> silent = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      String host = wanted.hosts().get(i);
      if (!(answers.get(i).orElse(null) instanceof CommandOutcome.Exited exited)) {
        // A ping that did not run proves nothing, so keep the previous value.
        return answers
            .get(i)
            .map(o -> Tools.unfinished(call, question(wanted, host), o))
            .orElseGet(() -> new AgentResult.Unknown("interrupted"));
      }
      if (exited.code() != 0) {
        silent.add(host);
      }
    }
    int there = answers.size() - silent.size();
    wanted.tell(call, there);
    return there < wanted.values().integer("fail-below")
        ? AgentResult.failed("no answer from " + String.join(", ", silent))
        : AgentResult.OK;
  }
}

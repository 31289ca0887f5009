package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.Role;
import ha.model.ledger.OperatorOverride;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Delays the end of a start until the guest has booted, so that ordering constraints wait for the
 * guest. It never fails the start, because the VM is running.
 */
public record BootWait(AgentCall call, ClusterView cluster) {
  private static final String TIME = "start-wait";
  private static final String CONDITION = "start-wait-for";
  private static final String GUEST_AGENT = "guest-agent";
  private static final Pattern ENDPOINT = Pattern.compile("(\\[.+]|[\\d.]+):([1-9]\\d{0,4})");
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration RESERVE = Duration.ofSeconds(10);

  /** Queries the guest agent for at most 5 s. */
  public interface GuestPing {
    boolean responds() throws InterruptedException;
  }

  public static Optional<String> problem(AgentCall call, boolean hasGuestAgent) {
    return call.parameter(CONDITION)
        .filter(value -> endpoint(value).isEmpty() && !(hasGuestAgent && value.equals(GUEST_AGENT)))
        .map(_ ->
            "parameter 'start-wait-for': expected an IP address and a port, such as 192.0.2.10:5432"
                + (hasGuestAgent ? ", or guest-agent" : ""));
  }

  public AgentResult run(GuestPing agent) throws InterruptedException {
    Optional<String> condition = call.parameter(CONDITION);
    Duration wanted =
        call.parameter(TIME)
            .flatMap(Durations::readAny)
            .orElse(condition.isPresent() ? call.timeout() : Duration.ZERO);
    Duration possible = Durations.min(wanted, call.remaining().minus(RESERVE));
    MonoTime end = call.clock().now().plus(possible);
    while (call.clock().now().before(end)) {
      if (isStopRequested() || (condition.isPresent() && isReady(condition.get(), agent))) {
        return AgentResult.OK;
      }
      call.pause(POLL);
    }
    if (condition.isPresent()) {
      return new AgentResult.Ok(
          true, "the VM is running, but " + condition.get() + " has not responded yet");
    }
    return wanted.isZero() || possible.equals(wanted)
        ? AgentResult.OK
        : new AgentResult.Ok(true, "the start timeout is too short for the whole 'start-wait'");
  }

  private boolean isStopRequested() {
    return cluster.shutdownDeadline().isPresent()
        || cluster.record().overrides().stream()
            .anyMatch(fact ->
                fact.override() instanceof OperatorOverride.TargetRole request
                    && request.role() == Role.STOPPED
                    && request.resource().equals(call.resource()));
  }

  private static boolean isReady(String condition, GuestPing agent) throws InterruptedException {
    if (condition.equals(GUEST_AGENT)) {
      return agent.responds();
    }
    try (Socket socket = new Socket()) {
      socket.connect(endpoint(condition).orElseThrow(), (int) POLL.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Names are not allowed, because a lookup could block until the start times out. */
  private static Optional<InetSocketAddress> endpoint(String value) {
    Matcher parts = ENDPOINT.matcher(value);
    try {
      return parts.matches()
          ? Optional.of(
              new InetSocketAddress(
                  InetAddress.ofLiteral(parts.group(1)), Integer.parseInt(parts.group(2))))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}

package ha.fencing.device;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Resolves the host names of devices, even while DNS is down. Thread-safe. */
public final class HostResolver {
  private static final Map<String, InetAddress> LAST_KNOWN = new ConcurrentHashMap<>();

  private HostResolver() {}

  /** Removes the brackets around an IPv6 address. */
  public static String withoutBrackets(String host) {
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  /** Uses the last known address if the lookup fails or takes half of the remaining time. */
  public static Optional<InetSocketAddress> resolve(String host, int port, Deadline deadline)
      throws InterruptedException {
    try {
      return Optional.of(new InetSocketAddress(InetAddress.ofLiteral(host), port));
    } catch (IllegalArgumentException e) {
      lookUp(host, deadline).ifPresent(address -> LAST_KNOWN.put(host, address));
      return Optional.ofNullable(LAST_KNOWN.get(host)).map(a -> new InetSocketAddress(a, port));
    }
  }

  private static Optional<InetAddress> lookUp(String host, Deadline deadline)
      throws InterruptedException {
    CompletableFuture<InetAddress> answer = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("resolve-" + host)
        .start(() -> {
          try {
            answer.complete(InetAddress.getAllByName(host)[0]);
          } catch (UnknownHostException e) {
            answer.completeExceptionally(e);
          }
        });
    try {
      return Optional.of(answer.get(deadline.remainingNanos() / 2, TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }
}

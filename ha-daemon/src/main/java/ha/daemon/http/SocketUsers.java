package ha.daemon.http;

import ha.api.Refusal;
import ha.core.call.DaemonError;
import ha.model.message.Fix;
import ha.model.system.FileOwner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Identifies the clients of the API socket by their user IDs. Root needs no lookup. Other names are
 * looked up by a child process with a timeout, because the user directory may hang. Thread-safe.
 */
final class SocketUsers {
  private static final Pattern VALID_LOGIN = Pattern.compile("[\\p{L}\\p{N}_.@\\\\-]{1,64}");
  private static final Duration CACHE_TIME = Duration.ofSeconds(30);

  private final String node;
  private final List<String> lookup;
  private final Duration timeout;
  private final int ownUid;
  private final Callers callers = new Callers();
  private final Map<Integer, CachedName> names = new ConcurrentHashMap<>();

  private record CachedName(CompletableFuture<String> name, long sinceNanos) {
    boolean isStale() {
      return name.isCompletedExceptionally()
          || System.nanoTime() - sinceNanos > CACHE_TIME.toNanos();
    }
  }

  SocketUsers(String node) throws IOException {
    this(node, List.of("getent", "passwd"), Duration.ofSeconds(5));
  }

  /**
   * @param lookup a command that takes a user ID and prints its passwd(5) line
   */
  SocketUsers(String node, List<String> lookup, Duration timeout) throws IOException {
    this.node = node;
    this.lookup = lookup;
    this.timeout = timeout;
    this.ownUid = FileOwner.processUser();
  }

  /** True for root and for the user that runs this daemon. */
  boolean isRoot(int uid) {
    return uid == 0 || uid == ownUid;
  }

  /**
   * The caller with this user ID.
   *
   * @param login the user who ran sudo, as stated by the client; ignored unless the client is root
   */
  CompletableFuture<HttpCaller> visitor(int uid, String login) {
    if (isRoot(uid)) {
      String user = uid == 0 ? "root" : ownName();
      boolean other = VALID_LOGIN.matcher(login).matches() && !login.equals(user);
      String author = (other ? login + "(" + user + ")" : user) + "@" + node;
      return CompletableFuture.completedFuture(
          new HttpCaller(author, Optional.empty(), Optional.empty()));
    }
    return name(uid)
        .thenCompose(user ->
            callers
                .groups(user, false)
                .thenApply(groups -> new HttpCaller(user + "@" + node, groups, Optional.empty())));
  }

  /** The JVM reports a question mark for a user that has no name. */
  private String ownName() {
    String name = System.getProperty("user.name", "?");
    return name.equals("?") ? Integer.toUnsignedString(ownUid) : name;
  }

  private CompletableFuture<String> name(int uid) {
    names.values().removeIf(CachedName::isStale);
    return names
        .computeIfAbsent(
            uid, _ -> new CachedName(lookUp(Integer.toUnsignedString(uid)), System.nanoTime()))
        .name();
  }

  private CompletableFuture<String> lookUp(String uid) {
    List<String> command = new ArrayList<>(lookup);
    command.add(uid);
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      return process
          .onExit()
          .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
          .handle((_, late) -> {
            if (late == null) {
              return firstField(process).orElse(uid);
            }
            process.destroyForcibly();
            throw new CompletionException(directoryTimeout(timeout));
          });
    } catch (IOException e) {
      return CompletableFuture.failedFuture(new IllegalStateException("cannot run " + command, e));
    }
  }

  private static Optional<String> firstField(Process ended) {
    try (InputStream output = ended.getInputStream()) {
      String line = new String(output.readAllBytes(), StandardCharsets.UTF_8);
      return line.contains(":")
          ? Optional.of(line.substring(0, line.indexOf(':')))
          : Optional.empty();
    } catch (IOException e) {
      throw new IllegalStateException("cannot read the name of a user", e);
    }
  }

  /** The error for a caller whose name or groups could not be looked up in time. */
  static Refusal directoryTimeout(Duration timeout) {
    return new Refusal(
        DaemonError.USER_LOOKUP_TIMEOUT,
        "the user directory (such as LDAP) did not respond within "
            + timeout.toSeconds()
            + " s, so your role is unknown",
        Fix.advice("retry later, or run the command as root"));
  }
}

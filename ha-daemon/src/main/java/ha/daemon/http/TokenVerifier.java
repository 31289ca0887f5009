package ha.daemon.http;

import ha.api.Refusal;
import ha.api.TokenSecret;
import ha.core.call.DaemonError;
import ha.model.ledger.ApiToken;
import ha.model.message.Fix;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the tokens that clients present, and limits the failed attempts. Thread-safe.
 *
 * <p>Failures are counted for each pair of client address and token. A stranger does not know a
 * token's ID, and so cannot lock its user out, even from behind the same proxy or NAT router.
 */
final class TokenVerifier {
  static final int MAX_FAILURES = 10;
  static final Duration WINDOW = Duration.ofMinutes(1);

  /** The audit log records a script's use of a token once in this interval for each address. */
  private static final Duration USE_INTERVAL = Duration.ofHours(1);

  private static final Fix NEW_LOGIN =
      Fix.hactl("console").after("for a one-time login link, run this command on this node");

  /**
   * @param tokenId empty for all attempts that match no token
   */
  private record Attempter(String address, String tokenId) {}

  /** Counts events. It forgets them after each interval, which also bounds its memory. */
  private static final class IntervalCounter {
    private final Duration interval;
    private final Map<Attempter, Integer> counts = new HashMap<>();
    private Instant since = Instant.EPOCH;

    IntervalCounter(Duration interval) {
      this.interval = interval;
    }

    /** Returns the count before the addition. */
    int add(Attempter who, int amount, Instant now) {
      if (Duration.between(since, now).abs().compareTo(interval) >= 0) {
        counts.clear();
        since = now;
      }
      return counts.merge(who, amount, Integer::sum) - amount;
    }
  }

  private final ListenerBackend backend;
  private final InstantSource clock;
  private final IntervalCounter failures = new IntervalCounter(WINDOW);
  private final IntervalCounter uses = new IntervalCounter(USE_INTERVAL);

  TokenVerifier(ListenerBackend backend, InstantSource clock) {
    this.backend = backend;
    this.clock = clock;
  }

  /** The valid token that has this secret. */
  synchronized ApiToken verify(String text, String address) throws Refusal {
    Instant now = clock.instant();
    Optional<TokenSecret> secret = TokenSecret.of(text.strip());
    Optional<ApiToken> named = secret.map(TokenSecret::id).flatMap(backend.access().get()::withId);
    Optional<ApiToken> token = named.filter(known -> secret.orElseThrow().matches(known));
    Attempter who = new Attempter(address, named.map(ApiToken::id).orElse(""));
    if (failures.add(who, token.isPresent() ? 0 : 1, now) >= MAX_FAILURES) {
      throw new Refusal(
          DaemonError.TOO_MANY_LOGIN_ATTEMPTS,
          "too many login attempts from " + address + " have failed",
          Fix.advice("check the token, and try again in one minute"));
    }
    if (token.isEmpty()) {
      throw new Refusal(DaemonError.CONSOLE_LOGIN_REQUIRED, whyInvalid(text.strip()), NEW_LOGIN);
    }
    if (token.get().hasExpired(now)) {
      throw new Refusal(
          DaemonError.TOKEN_EXPIRED,
          "the token " + token.get().name() + " expired at " + token.get().expires(),
          Fix.advice("ask an administrator for a new token"),
          NEW_LOGIN);
    }
    return token.get();
  }

  private String whyInvalid(String text) {
    boolean meantAsToken = TokenSecret.hasPrefix(text);
    if (!meantAsToken && Sessions.couldBeLink(text)) {
      return "this link has already been used, has expired, or belongs to another node";
    } else if (backend.definitions().get().witnesses().contains(backend.node())) {
      return backend.node() + " is a witness, which accepts no tokens";
    }
    return meantAsToken && TokenSecret.of(text).isEmpty()
        ? "this token is wrong; a token consists of " + TokenSecret.FORM
        : "this token is wrong, or has been revoked";
  }

  /** Whether the audit log does not yet have a recent use of this token from this address. */
  synchronized boolean isNewUse(ApiToken token, String address) {
    return uses.add(new Attempter(address, token.id()), 1, clock.instant()) == 0;
  }
}

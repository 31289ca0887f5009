package ha.daemon.http;

import ha.model.Sha256;
import ha.model.json.Json;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ConsoleAccess;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console's login links and sessions. Only hashes of their secrets are stored. Sessions are
 * saved to disk, so they survive a daemon restart or a reboot. Thread-safe.
 */
final class Sessions {
  private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);

  static final Duration LINK_LIFETIME = Duration.ofMinutes(5);

  /** The length of a work shift. */
  static final Duration SESSION_LIFETIME = Duration.ofHours(12);

  /** For a user who logs in with a token and chooses to stay logged in. */
  static final Duration REMEMBERED_LIFE = Duration.ofDays(30);

  /** The maximum number of links, and of sessions, per user. A new one evicts the oldest. */
  static final int MAX_PER_USER = 64;

  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);
  private static final int SECRET_BYTES = 32;

  private final Path file;
  private final InstantSource clock;
  private final Supplier<ConsoleAccess> access;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Pass> links = new ConcurrentHashMap<>();
  private final Map<String, Pass> sessions = new ConcurrentHashMap<>();

  /**
   * The access that a secret grants.
   *
   * @param hash of the link's or cookie's secret; empty if the request itself carries the token
   * @param user the user part of an author
   * @param root true for full privileges; otherwise the configured role or the token's role applies
   * @param until the expiry time
   * @param tokenId present if the access depends on a token
   */
  record Pass(String hash, String user, boolean root, Instant until, Optional<String> tokenId) {
    /** The access of a request that carries a token. No Unix user has a colon in the name. */
    static Pass bearing(ApiToken token) {
      return new Pass("", "token:" + token.name(), false, token.expires(), Optional.of(token.id()));
    }
  }

  /** A pass, with the secret that is handed out for it. */
  record Granted(String secret, Pass pass) {}

  /** Loads the sessions from {@code file}, which exists only while there are sessions. */
  Sessions(Path file, InstantSource clock, Supplier<ConsoleAccess> access) {
    this.access = access;
    this.file = file;
    this.clock = clock;
    try {
      if (Files.exists(file)) {
        for (Pass pass : Json.readList(Files.readAllBytes(file), Pass.class)) {
          sessions.put(pass.hash(), pass);
        }
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "all console sessions have ended, because {} cannot be read: {}", file, e.toString());
    }
  }

  InstantSource clock() {
    return clock;
  }

  /** The token of a link. */
  synchronized Granted link(String user, boolean root) {
    return grant(links, user, root, Optional.empty(), LINK_LIFETIME);
  }

  /** Whether the text has the form of a link's secret. */
  static boolean couldBeLink(String text) {
    return text.matches("[\\w-]{" + Math.ceilDiv(SECRET_BYTES * 8, 6) + "}");
  }

  /** Exchanges a link's single-use token for a session. */
  synchronized Optional<Granted> logIn(String token) {
    Optional<Granted> session =
        Optional.ofNullable(links.remove(hash(token)))
            .filter(this::isGood)
            .map(link ->
                grant(sessions, link.user(), link.root(), link.tokenId(), SESSION_LIFETIME));
    session.ifPresent(_ -> keep());
    return session;
  }

  /** Starts a session for a token whose secret was verified. */
  synchronized Granted logIn(ApiToken token, Duration lifetime) {
    Pass bearer = Pass.bearing(token);
    Granted session = grant(sessions, bearer.user(), false, bearer.tokenId(), lifetime);
    keep();
    return session;
  }

  private Granted grant(
      Map<String, Pass> passes,
      String user,
      boolean root,
      Optional<String> tokenId,
      Duration lifetime) {
    passes.values().stream()
        .filter(pass -> pass.user().equals(user))
        .sorted(Comparator.comparing(Pass::until).reversed())
        .skip(MAX_PER_USER - 1)
        .forEach(oldest -> passes.remove(oldest.hash()));
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    Pass pass = new Pass(hash(secret), user, root, clock.instant().plus(lifetime), tokenId);
    passes.put(pass.hash(), pass);
    return new Granted(secret, pass);
  }

  /** The session for a cookie value. */
  Optional<Pass> of(String secret) {
    return Optional.ofNullable(sessions.get(hash(secret))).filter(this::isGood);
  }

  boolean goesOn(Pass session) {
    return session.hash().isEmpty()
        ? token(session).isPresent()
        : sessions.containsKey(session.hash()) && isGood(session);
  }

  /** The token behind a pass. Empty if there is none, or if it has expired or was revoked. */
  Optional<ApiToken> token(Pass pass) {
    return pass.tokenId().flatMap(access.get()::withId).filter(t -> !t.hasExpired(clock.instant()));
  }

  synchronized void logOut(Pass session) {
    sessions.remove(session.hash());
    keep();
  }

  /**
   * Removes expired links and sessions, and returns whether a link or its session remains. The
   * session of a token does not keep the port open.
   */
  synchronized boolean anyLeft() {
    links.values().removeIf(pass -> !isGood(pass));
    if (sessions.values().removeIf(pass -> !isGood(pass))) {
      keep();
    }
    return !links.isEmpty() || sessions.values().stream().anyMatch(s -> s.tokenId().isEmpty());
  }

  /** Ends all links and sessions, and returns the number of sessions. */
  synchronized int endAll() {
    int ended = (int) sessions.values().stream().filter(this::isGood).count();
    links.clear();
    sessions.clear();
    keep();
    return ended;
  }

  private boolean isGood(Pass pass) {
    if (pass.tokenId().isPresent() && token(pass).isEmpty()) {
      return false;
    }
    // Setting the clock back must not prolong a link or a session beyond its lifetime.
    Duration ofLink = sessions.containsKey(pass.hash()) ? SESSION_LIFETIME : LINK_LIFETIME;
    Duration lifetime = pass.tokenId().isPresent() ? REMEMBERED_LIFE : ofLink;
    Duration left = Duration.between(clock.instant(), pass.until());
    return left.isPositive() && left.compareTo(lifetime.plus(CLOCK_TOLERANCE)) <= 0;
  }

  /**
   * Deletes the file first, so that ended sessions stay ended. A full disk does not block login.
   */
  private void keep() {
    try {
      PrivateFiles.deleteForGood(file);
      if (!sessions.isEmpty()) {
        PrivateFiles.replaceForGood(file, Json.bytes(List.copyOf(sessions.values())));
      }
    } catch (IOException e) {
      LOG.warn("cannot save the console sessions in {}: {}", file, e.toString());
    }
  }

  private static String hash(String secret) {
    return HexFormat.of().formatHex(Sha256.of(secret.getBytes(StandardCharsets.UTF_8)));
  }
}

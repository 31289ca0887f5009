package ha.model.ledger;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster-wide state of the web console. Backups omit it, so that a restore cannot revive a
 * revoked token.
 *
 * @param enabled whether every server keeps the console's port open
 * @param tokens oldest first, including expired ones
 */
public record ConsoleAccess(boolean enabled, List<ApiToken> tokens) {
  public static final ConsoleAccess NONE = new ConsoleAccess(false, List.of());

  public ConsoleAccess {
    tokens = List.copyOf(tokens);
  }

  public Optional<ApiToken> named(String name) {
    return tokens.stream().filter(token -> token.name().equals(name)).findFirst();
  }

  public Optional<ApiToken> withId(String id) {
    return tokens.stream().filter(token -> token.id().equals(id)).findFirst();
  }

  /** The state after a log entry of any kind. */
  public ConsoleAccess after(LedgerEntry entry) {
    if (!(entry instanceof LedgerEntry.ConsoleChanged changed)) {
      return this;
    }
    return switch (changed.change()) {
      case ConsoleChange.AddToken(ApiToken token) ->
          new ConsoleAccess(
              enabled, Stream.concat(except(token.name()), Stream.of(token)).toList());
      case ConsoleChange.RemoveToken(String name) ->
          new ConsoleAccess(enabled, except(name).toList());
      case ConsoleChange.SetEnabled(boolean on) -> new ConsoleAccess(on, tokens);
    };
  }

  private Stream<ApiToken> except(String name) {
    return tokens.stream().filter(token -> !token.name().equals(name));
  }
}

package ha.model.ledger;

import ha.model.event.ClusterEvents;
import ha.model.key.Spelling;
import ha.model.message.Described;

/** One change of {@link ConsoleAccess}. */
public sealed interface ConsoleChange {
  /** The history event. It contains no hash. */
  Described event(String reason);

  /** Replaces an earlier token of the same name. */
  record AddToken(ApiToken token) implements ConsoleChange {
    @Override
    public Described event(String reason) {
      return new ClusterEvents.TokenCreated(
          token.name(), Spelling.of(token.role()), token.expires(), reason);
    }
  }

  record RemoveToken(String name) implements ConsoleChange {
    @Override
    public Described event(String reason) {
      return new ClusterEvents.TokenRevoked(name, reason);
    }
  }

  record SetEnabled(boolean enabled) implements ConsoleChange {
    @Override
    public Described event(String reason) {
      return new ClusterEvents.ConsoleSwitched(enabled, reason);
    }
  }
}

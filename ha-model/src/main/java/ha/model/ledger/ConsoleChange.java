package ha.model.ledger;

import ha.model.ResourceId;
import ha.model.event.ClusterEvents;
import ha.model.key.Spelling;
import ha.model.message.Described;
import java.util.Optional;
import java.util.SortedMap;

/** One change of {@link ConsoleAccess}. */
public sealed interface ConsoleChange {
  /** The history event. It contains no hash. */
  Optional<Described> event(String reason);

  /** Replaces an earlier token of the same name. */
  record AddToken(ApiToken token) implements ConsoleChange {
    @Override
    public Optional<Described> event(String reason) {
      return Optional.of(
          new ClusterEvents.TokenCreated(
              token.name(), Spelling.of(token.role()), token.vms(), token.expires(), reason));
    }
  }

  record RemoveToken(String name) implements ConsoleChange {
    @Override
    public Optional<Described> event(String reason) {
      return Optional.of(new ClusterEvents.TokenRevoked(name, reason));
    }
  }

  /** Sets {@link ApiToken#vmIds}. */
  record SetVmIds(String name, SortedMap<ResourceId, String> vmIds) implements ConsoleChange {
    @Override
    public Optional<Described> event(String reason) {
      return Optional.empty();
    }
  }

  record SetEnabled(boolean enabled) implements ConsoleChange {
    @Override
    public Optional<Described> event(String reason) {
      return Optional.of(new ClusterEvents.ConsoleSwitched(enabled, reason));
    }
  }
}

package ha.model.event;

import ha.model.Durations;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Described;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** History events about the configuration and about overrides. */
public interface ClusterEvents {
  record ConfigurationApplied(long revision, String reason) implements Described {
    @Override
    public String text() {
      return "configuration revision " + revision + " was applied" + EventText.because(reason);
    }
  }

  /** The effect says in words what the override does, such as "bob is on standby". */
  record OverrideSet(String key, String effect, Optional<Instant> expires, String reason)
      implements Described {
    @Override
    public String text() {
      return effect + EventText.because(reason);
    }
  }

  /** An override was removed, or has expired. */
  record OverrideLifted(String key, String effect, String reason) implements Described {
    @Override
    public String text() {
      return effect + EventText.because(reason);
    }
  }

  /** The cluster has removed the override of a move, restart or fence that it no longer needs. */
  record OverrideCompleted(String key, String reason) implements Described {
    @Override
    public String text() {
      return "override " + key + " was removed" + EventText.because(reason);
    }
  }

  /** A token with {@code vms} can use only those, regardless of its role. */
  record TokenCreated(
      String name, String role, List<ResourceId> vms, Instant expires, String reason)
      implements Described {
    @Override
    public String text() {
      return "token "
          + name
          + " was created "
          + (vms.isEmpty() ? "with the " + role + " role" : "for " + Phrases.few(vms, 5, ", "))
          + EventText.because(reason);
    }
  }

  record TokenRevoked(String name, String reason) implements Described {
    @Override
    public String text() {
      return "token " + name + " was revoked" + EventText.because(reason);
    }
  }

  record ConsoleSwitched(boolean enabled, String reason) implements Described {
    @Override
    public String text() {
      return "the web console was "
          + (enabled ? "enabled" : "disabled")
          + EventText.because(reason);
    }
  }

  record FormatRaised(int format) implements Described {
    @Override
    public String text() {
      return "the cluster uses data format version " + format + ", which all nodes support";
    }
  }

  record DetectionChanged(Duration from, Duration to, String reason) implements Described {
    @Override
    public String text() {
      return "the failure detection timeout changed from %s to %s%s"
          .formatted(Durations.text(from), Durations.text(to), EventText.because(reason));
    }
  }

  /** Two servers have stopped or resumed relying on their witness or fence disk. */
  record TieBreakerChanged(boolean suspended, String reason) implements Described {
    @Override
    public String text() {
      return "the tie-breaker is " + (suspended ? "suspended: " : "in use again: ") + reason;
    }
  }
}

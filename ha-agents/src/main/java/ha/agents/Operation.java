package ha.agents;

import java.util.Optional;

/** An operation of a resource agent. */
public enum Operation {
  START("start"),
  STOP("stop"),
  /** A forced stop, after a normal stop has failed. */
  FORCE_STOP("stop"),
  MONITOR("monitor"),
  PROMOTE("promote"),
  DEMOTE("demote"),
  NOTIFY("notify"),
  MIGRATE_TO("migrate_to"),
  MIGRATE_FROM("migrate_from"),
  RELOAD("reload"),
  VALIDATE("validate-all");

  private final String wireName;

  Operation(String wireName) {
    this.wireName = wireName;
  }

  /** The name that plans, histories and OCF scripts use. */
  public String wireName() {
    return wireName;
  }

  /** The operation of that name; {@code reload-agent} is {@link #RELOAD}. */
  public static Optional<Operation> named(String name) {
    for (Operation operation : values()) {
      if (operation.wireName.equals(name)) {
        return Optional.of(operation);
      }
    }
    return name.equals("reload-agent") ? Optional.of(RELOAD) : Optional.empty();
  }

  /**
   * True if the operation invalidates earlier monitor results, whatever its outcome. A migration
   * does not, because the resource must still be monitored if the migration fails.
   */
  public boolean endsMonitors() {
    return this == START || this == STOP || this == FORCE_STOP;
  }

  /** True if the operation does not change the resource. */
  public boolean onlyLooks() {
    return this == MONITOR || this == VALIDATE;
  }
}

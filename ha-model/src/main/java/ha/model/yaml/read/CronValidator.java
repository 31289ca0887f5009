package ha.model.yaml.read;

import java.util.Optional;

/** Validates cron expressions. Implemented in the module that has the scheduler library. */
@FunctionalInterface
public interface CronValidator {
  /** Checks only that there are six or seven fields, as in a Quartz expression. */
  CronValidator SHAPE_ONLY =
      cron -> {
        int fields = cron.strip().split("\\s+").length;
        return fields == 6 || fields == 7
            ? Optional.empty()
            : Optional.of("it has " + fields + " fields");
      };

  /** The error in {@code cron}, or empty if it is valid. */
  Optional<String> problem(String cron);

  /** True if a valid expression names no date that exists, such as February 30. */
  default boolean neverFires(String cron) {
    return false;
  }
}

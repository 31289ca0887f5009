package ha.policy.options;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Rule.Expression;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** {@link DateConditions}. */
final class DateConditionsTest {
  private static final Instant MORNING = Instant.parse("2026-12-21T08:30:00Z");

  @Test
  void hoursAreThoseOfTheZoneThatIsNamed() {
    assertThat(DateConditions.matches(officeHours(Optional.of("Europe/Berlin")), MORNING)).isTrue();
    assertThat(DateConditions.matches(officeHours(Optional.empty()), MORNING)).isFalse();
  }

  private static Expression.DateSpec officeHours(Optional<String> zone) {
    return new Expression.DateSpec(new TreeMap<>(Map.of("hours", "9-17")), zone);
  }
}

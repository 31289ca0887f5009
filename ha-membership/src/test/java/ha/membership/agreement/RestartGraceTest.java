package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Turns;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The turns of two nodes, of which either may see a closed port or skip a round (rule S8). */
final class RestartGraceTest {
  @Test
  void differentRanksNeverShareATurn() {
    Map<Long, Integer> owners = new HashMap<>();
    for (int usual = 0; usual < 2 * Turns.RANKS; usual++) {
      int rank = usual % Turns.RANKS;
      for (long needed = 0; needed < 20; needed++) {
        long turn = FenceSchedule.turn(usual, needed, true, true);
        assertThat(turn).isGreaterThanOrEqualTo(Math.max(usual, needed));
        assertThat(owners.computeIfAbsent(turn, _ -> rank)).as("turn " + turn).isEqualTo(rank);
      }
    }
  }
}

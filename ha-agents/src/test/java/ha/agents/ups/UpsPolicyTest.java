package ha.agents.ups;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.ups.UpsReading.PowerSource;
import ha.agents.ups.UpsState.LoadAction;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpsPolicyTest {
  private static final UpsPolicy POLICY = new UpsPolicy(Duration.ofMinutes(2), 80);

  private static MonoTime at(long seconds) {
    return new MonoTime(0).plus(Duration.ofSeconds(seconds));
  }

  private static UpsReading reading(PowerSource source, int charge, int runtime) {
    return new UpsReading(source, Optional.of(charge), Optional.of(runtime), "");
  }

  private static UpsReading reading(char code) {
    return switch (code) {
      case 'M' -> reading(PowerSource.MAINS, 80, 900);
      case 'm' -> reading(PowerSource.MAINS, 79, 900);
      case 'n' -> new UpsReading(PowerSource.MAINS, Optional.empty(), Optional.empty(), "");
      case 'B' -> reading(PowerSource.BATTERY, 90, 900);
      default -> UpsReading.unknown("no response");
    };
  }

  /** One letter per poll, 30 s apart. "!" is an unknown reading while a peer reports an outage. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "short outages,                     MBBMBBmBBm,  RRRRRRRRRR",
    "outage and recharge,               MBBBBBmmmM,  RRRHHSSSSR",
    "mains returns briefly,             MBBBBBMMBM,  RRRHHSSSSS",
    "mains returns in time,             MBBBBMMM,    RRRHHHHR",
    "no charge reported,                nBBBBBnnn,   RRRHHSSSR",
    "unreadable on mains,               M??????M,    RRRRRRRR",
    "unreadable on battery,             MB??????,    RRRHHHHH",
    "unreadable after the stop,         MBBBBB????,  RRRHHSSSSS",
    "sometimes unreadable,              MB?B?B,      RRRHHS",
    "unreadable during a peer's outage, M?!!!!!?,    RRHHHHHR",
    "boot on battery,                   BBBBB,       HHHHS",
    "boot with a low charge,            mmmm?mM,     HHHHHHR",
    "boot without upsd,                 ????,        HHRR",
  })
  void actions(String name, String readings, String expected) {
    UpsState state = POLICY.first(reading(readings.charAt(0)), at(0));
    StringBuilder actions = new StringBuilder().append(state.action().name().charAt(0));
    for (int i = 1; i < readings.length(); i++) {
      char code = readings.charAt(i);
      state = POLICY.next(state, reading(code), code == '!', at(30L * i));
      actions.append(state.action().name().charAt(0));
    }
    assertThat(actions.toString()).as(name).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"5, B", "5, ?", "70, B", "70, ?", "300, B", "300, ?"})
  void thePeerRefusesVmsBeforeTheFirstNodeStopsThem(int interval, char atBob) {
    UpsState alice = POLICY.first(reading('M'), at(0));
    UpsState bob = alice;
    for (long time = interval; time <= 1200; time += interval) {
      alice = POLICY.next(alice, reading('B'), false, at(time));
      assertThat(List.of(alice.action(), bob.action()))
          .isNotEqualTo(List.of(LoadAction.STOP, LoadAction.RUN));
      bob =
          POLICY.next(
              bob, reading(atBob), alice.action() != LoadAction.RUN, at(time + interval - 1));
    }
    assertThat(alice.action()).isEqualTo(LoadAction.STOP);
  }

  @Test
  void smallChangesAreNotPublished() {
    UpsState state = POLICY.first(reading(PowerSource.BATTERY, 90, 900), at(0));
    List<String> published = new ArrayList<>();
    for (int charge : List.of(89, 91, 86, 85, 86, 70, 98, 100, 99)) {
      state = POLICY.next(state, reading(PowerSource.BATTERY, charge, charge * 10), false, at(1));
      published.add(state.charge().orElseThrow() + "/" + state.runtimeSeconds().orElseThrow());
    }
    assertThat(String.join(" ", published))
        .isEqualTo("90/900 90/900 90/900 85/900 85/900 70/700 98/980 100/980 100/980");
  }
}

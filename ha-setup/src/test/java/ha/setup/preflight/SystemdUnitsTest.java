package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdUnitsTest {
  @Test
  void onlyWhatSystemdDoesNotFindIsUnknown(@TempDir Path root) {
    String show = "systemctl show --property=LoadState --value -- ";
    FakeMachine machine =
        FakeMachine.in(root).says(show + "nginx", "loaded\n").says(show + "ngnix", "not-found\n");

    assertThat(SystemdUnits.known(machine.source(), "nginx")).isTrue();
    assertThat(SystemdUnits.known(machine.source(), "ngnix")).isFalse();
    assertThat(SystemdUnits.known(machine.source(), "not-asked")).isTrue();
  }
}

package ha.setup.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MachineTypesTest {
  @ParameterizedTest
  @CsvSource({
    "pc-q35-7.2, 7, false",
    "pc-q35-7.2, 10, true",
    "pc-q35-10.0, 10, false",
    "pvh, 10, false",
    "pc-q35-rhel7.6.0, 10, false"
  })
  void warnsThreeYearsBeforeQemuDeletesAType(String type, int qemu, boolean aging) {
    assertThat(MachineTypes.isAging(type, qemu)).isEqualTo(aging);
  }
}

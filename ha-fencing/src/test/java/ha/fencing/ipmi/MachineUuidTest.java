package ha.fencing.ipmi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineUuidTest {
  private static final MachineUuid MACHINE =
      MachineUuid.of("00112233-4455-6677-8899-AABBCCDDEEFF").orElseThrow();

  /** The second value is the SMBIOS specification's example for this UUID. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "00112233445566778899aabbccddeeff",
        "33221100554477668899aabbccddeeff",
        "ffeeddccbbaa99887766554433221100",
        "aabbccddeeff99887766554433221100",
        "aabbccddeeff88996677445500112233"
      })
  void isKnownInEveryOrder(String told) {
    assertThat(MACHINE.sameAs(MachineUuid.of(told).orElseThrow())).isTrue();
  }

  @Test
  void neighbourOfTheSameBatchIsAnother() {
    assertThat(MACHINE.sameAs(MachineUuid.of("00112233445566778899aabbccddeefe").orElseThrow()))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Not Settable",
        "00000000-0000-0000-0000-000000000000",
        "03000200-0400-0500-0006-000700080009",
        "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF"
      })
  void placeholderUuidIsIgnored(String written) {
    assertThat(MachineUuid.of(written)).isEmpty();
  }
}

package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.host.libvirt.DomainState;
import ha.host.libvirt.DomainState.Phase;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DomainXmlTest {
  private static final String UUID = "3e3fce45-4f53-4fa7-bb32-11f34168b82b";

  private static DomainXml domain(String body) {
    return DomainXml.parse(
        "<domain type='kvm'><name>web</name><uuid>" + UUID + "</uuid>" + body + "</domain>");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <memory>2</memory>              | 2048
          <memory unit='bytes'>2</memory> | 2
          <memory unit='b'>2</memory>     | 2
          <memory unit='KB'>2</memory>    | 2000
          <memory unit='M'>2</memory>     | 2097152
          <memory unit='GiB'> 2 </memory> | 2147483648
          <memory unit='GB'>2</memory>    | 2000000000
          <memory>much</memory>           | 0
          """)
  void readsMemoryInEveryUnit(String element, long bytes) {
    assertThat(domain(element).memoryBytes()).isEqualTo(bytes);
  }

  @Test
  void normalizesTheUuidAndSurvivesADaemonRestart() {
    ManagedDomain domain =
        DomainXml.parse(
                """
                <?xml version="1.0"?>
                <!-- <uuid>of a template</uuid> -->
                <domain><uuid>3E3FCE454F534FA7BB3211F34168B82B</uuid>
                <memory>1</memory><vcpu current='2'>4</vcpu></domain>
                """)
            .domain("web");
    assertThat(domain).isEqualTo(new ManagedDomain("web", Optional.of(UUID), 1024, 4));
    assertThat(ManagedDomain.ofLine(domain.line())).contains(domain);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <devices><tpm model='tpm-crb'/></devices>                | has a TPM
          <devices><disk><driver cache='unsafe'/></disk></devices> | cache='unsafe'
          <os firmware='efi'/>                                     | UEFI variables
          <os><loader type='pflash'>/code.fd</loader></os>         | UEFI variables
          """)
  void refusesDomainsThatLoseStateInAFailover(String body, String problem) {
    assertThat(domain(body).problems("web")).singleElement().asString().contains(problem);
  }

  @Test
  void requiresTheNameAndAUuid() {
    assertThat(DomainXml.parse("<domain><name>db</name></domain>").problems("web"))
        .satisfiesExactly(
            name -> assertThat(name).contains("is 'db', but the cluster expects 'web'"),
            uuid -> assertThat(uuid).contains("no valid <uuid>"));
    assertThatThrownBy(() -> DomainXml.parse("<network/>")).hasMessageContaining("<domain>");
  }

  @Test
  void uefiVariablesMustBeAbsentOrHaveAPath() {
    assertThat(domain("<os firmware='efi'><loader stateless='yes'/></os>").problems("web"))
        .isEmpty();
    assertThat(domain("<os firmware='efi'><nvram>/srv/vars.fd</nvram></os>").problems("web"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "running (booted), RUNNING",
    "running (migration canceled), RUNNING",
    "paused (user), PAUSED",
    "pmsuspended (unknown), PAUSED",
    "paused (I/O error), IO_ERROR",
    "paused (migrating), CHANGING",
    "in shutdown (user), CHANGING",
    "paused (watchdog), WATCHDOG",
    "crashed (panicked), CRASHED"
  })
  void classifiesTheStatesOfVirsh(String state, Phase phase) {
    assertThat(new DomainState(state).phase()).isEqualTo(phase);
  }
}

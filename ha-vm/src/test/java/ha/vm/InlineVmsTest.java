package ha.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.host.domain.PendingChange;
import ha.host.domain.RunningVm;
import ha.host.domain.VmRenderer;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.VmRecord;
import ha.model.yaml.syntax.YamlEmitter;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code inline/} are definitions that a release of format 5 wrote. */
final class InlineVmsTest {
  @ParameterizedTest
  @ValueSource(strings = {"kvm-image", "kvm-iso", "xen-image", "xen-iso"})
  void convertsAReleasedDefinition(String name) throws Exception {
    VmRecord vm = convert(SampleVms.file("inline/" + name + ".txt"));
    assertThat(SampleVms.update(vm, YamlEmitter.document(vm.spec().toYaml()))).isEqualTo(vm);
    assertThat(convert(InlineVms.definition(vm))).isEqualTo(vm);
  }

  @Test
  void aGuestFromBeforeTheConversionHasPendingChangesOnlyAfterAnEdit() throws Exception {
    String xml = SampleVms.file("inline/kvm-image.txt");
    VmRecord vm = convert(xml);
    RunningVm guest = VmRenderer.of(vm.hypervisor()).observe(xml).orElseThrow();
    assertThat(guest.pending(vm)).isEmpty();
    assertThat(guest.pending(vm.with(vm.spec().with("memory", "8GiB"), vm.devices())))
        .extracting(PendingChange::text)
        .containsExactly("memory: 4GiB -> 8GiB");
  }

  @ParameterizedTest
  @CsvSource({
    "kvm-image, </devices>, <sound/></devices>, it has <sound/>",
    "kvm-image, drbd100, drbd101, drbd101",
    "kvm-image, MiB, GiB, it has <memory",
    "xen-image, on_crash, #, it lacks on_crash",
    "xen-image, 00:16:3e, 02:16:3e, it has vif"
  })
  void refusesAnEditedDefinition(String name, String old, String edit, String message) {
    assertThatThrownBy(() -> convert(SampleVms.file("inline/" + name + ".txt").replace(old, edit)))
        .hasMessageContaining(message);
  }

  static VmRecord convert(String definition) throws InvalidVmException {
    Optional<CloudInitSeed> seed =
        Pattern.compile("/var/lib/\\w+/images/web-seed-\\w+\\.iso")
            .matcher(definition)
            .results()
            .findFirst()
            .map(path -> new CloudInitSeed(path.group(), new TreeMap<>()));
    return InlineVms.convert(SampleVms.WEB, definition, SampleVms.VOLUME.withSeed(seed));
  }
}

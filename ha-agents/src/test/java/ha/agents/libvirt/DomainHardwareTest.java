package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.domain.PendingChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DomainHardwareTest {
  @Test
  void aPendingResizeDoesNotHideADiskThatWasAttachedWithVirsh() {
    assertThat(differences(List.of())).hasSize(2);
    assertThat(differences(pending("memory"))).containsExactly("disks: vda vdb instead of vda");
    assertThat(differences(pending("raw"))).isEmpty();
  }

  private static List<PendingChange> pending(String key) {
    return List.of(new PendingChange(key, Optional.of("old"), Optional.of("new")));
  }

  /** After a migration, the node knows only the new definition. */
  private static List<String> differences(List<PendingChange> pending) {
    var defined = new DomainHardware(Map.of("memory", "2048 MiB", "disks", "vda"), Map.of());
    var live = new DomainHardware(Map.of("memory", "1024 MiB", "disks", "vda vdb"), Map.of());
    return live.without(pending).differences(defined, defined);
  }
}

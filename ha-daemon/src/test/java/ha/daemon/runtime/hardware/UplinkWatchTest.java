package ha.daemon.runtime.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.UplinkReport;
import ha.model.vm.UplinkState;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UplinkWatchTest {
  private final VirtualTasks daemon = new VirtualTasks();
  private final TreeMap<String, String> attributes = new TreeMap<>();
  private final Path root;
  private Runnable event = () -> {};
  private boolean receiving = true;

  UplinkWatchTest(@TempDir Path root) throws IOException {
    this.root = root;
    Files.createDirectories(root.resolve("sys/class/net/eno1"));
    Files.writeString(root.resolve("web.cfg"), "vif = ['bridge=eno1']");
    new UplinkWatch(
            new NodeName("alice"),
            root,
            this::record,
            daemon.tasks,
            changed -> {
              event = changed;
              return () -> receiving;
            },
            _ -> {})
        .schedule();
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}}
        resources: {web: {agent: xen, with: {config: %s/web.cfg}}}
        """
            .formatted(root);
    carrier(1);
    daemon.publish(YamlReader.definitionsIn("test", yaml).orElseThrow(), ClusterRecord.EMPTY);
  }

  private void record(CoreEvent posted) {
    if (posted instanceof CoreEvent.AttributeSet(String name, Optional<String> value)) {
      value.ifPresentOrElse(text -> attributes.put(name, text), () -> attributes.remove(name));
    }
  }

  private void carrier(int value) throws IOException {
    Files.writeString(root.resolve("sys/class/net/eno1/carrier"), value + "\n");
  }

  private UplinkState afterMillis(int millis) {
    daemon.pass(Duration.ofMillis(millis));
    return UplinkReport.of(attributes).state("eno1");
  }

  private UplinkState announce(int carrier) throws IOException {
    carrier(carrier);
    event.run();
    return afterMillis(500);
  }

  @Test
  void pollsQuicklyOnlyWithoutEvents() throws IOException {
    carrier(0);
    assertThat(afterMillis(20_000)).isEqualTo(UplinkState.UP);
    assertThat(afterMillis(10_000)).isEqualTo(UplinkState.LOST);
    receiving = false;
    assertThat(announce(1)).isEqualTo(UplinkState.UP);
    carrier(0);
    assertThat(afterMillis(500)).isEqualTo(UplinkState.LOST);
  }

  @Test
  void anUnstableUplinkRecoversFifteenSecondsAfterItsLastEvent() throws IOException {
    assertThat(announce(0)).isEqualTo(UplinkState.LOST);
    assertThat(announce(1)).isEqualTo(UplinkState.UP);
    announce(0);
    afterMillis(20_000);
    assertThat(announce(1)).isEqualTo(UplinkState.LOST);
    assertThat(afterMillis(14_000)).isEqualTo(UplinkState.LOST);
    assertThat(afterMillis(1_000)).isEqualTo(UplinkState.UP);
  }

  @Test
  void noticesAnEditedDefinition() throws IOException {
    Files.writeString(root.resolve("web.cfg"), "vif = ['bridge=br7']");
    afterMillis(31_000);
    assertThat(UplinkReport.of(attributes).networksOf(new ResourceId("web")))
        .containsExactly("br7");
  }
}

package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.host.domain.CpuModels;
import ha.model.vm.HypervisorType;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A host on which QEMU lists models as usable that libvirt rejects. */
final class CpuModelCheckTest implements StorageHost {
  private static final String ICE_LAKE = "Icelake-Server-noTSX";
  private static final String CAPABILITIES =
"""
<domainCapabilities><machine>pc-q35-7.2</machine><cpu><mode name='custom'>
<model usable='yes' vendor='Intel'>Westmere</model>
<model usable='yes' vendor='Intel'>Icelake-Server-noTSX</model>
<model usable='no' vendor='AMD'>EPYC</model>
      </mode></cpu></domainCapabilities>
""";

  private final List<String> accepted = new ArrayList<>();
  private String missingFeature = "mpx";

  private List<String> models() throws Exception {
    return new LibvirtTools(new StorageTools(this))
        .facts(HypervisorType.KVM, CpuModels.PREFERRED)
        .cpuModels();
  }

  @Test
  void iceLakeIsAcceptedWithTheElementThatTheVmGets() throws Exception {
    assertThat(models()).containsExactly("Westmere", ICE_LAKE);
    assertThat(accepted).contains(CpuModels.element(ICE_LAKE));
  }

  @Test
  void modelThatLibvirtRejectsIsNotOffered() throws Exception {
    missingFeature = "intel-pt";

    assertThat(models()).containsExactly("Westmere");
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    List<String> words = command.arguments();
    if (words.getLast().startsWith("'capabilities'")) {
      return new CommandOutcome.Exited(
          0, "<capabilities/>\n=end-of-query==end-of-query=", Duration.ZERO);
    }
    if (!words.contains("hypervisor-cpu-compare")) {
      return new CommandOutcome.Exited(
          0, words.contains("domcapabilities") ? CAPABILITIES : "", Duration.ZERO);
    }
    String cpu = words.stream().filter(word -> word.startsWith("<cpu")).findFirst().orElseThrow();
    boolean fits =
        !cpu.contains(ICE_LAKE) || cpu.contains("policy='disable' name='" + missingFeature + "'");
    if (fits) {
      accepted.add(cpu);
    }
    return new CommandOutcome.Exited(fits ? 0 : 1, "", Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.empty();
  }

  @Override
  public List<String> list(String directory) {
    return List.of();
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return "";
  }

  @Override
  public void write(String path, String text) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void delete(String path) {
    throw new AssertionError("deleted " + path);
  }
}

package ha.host.libvirt;

import ha.model.vm.HypervisorType;
import ha.model.xml.XmlTree;
import java.util.List;
import java.util.stream.Stream;

/** The options that select an emulator and a machine type. */
public record GuestPlatform(List<String> options) {
  public static GuestPlatform ofNewVm(HypervisorType type) {
    return new GuestPlatform(
        List.of("--virttype=" + type.text(), "--arch=x86_64", "--machine=q35"));
  }

  public static GuestPlatform of(XmlTree domain) {
    return new GuestPlatform(
        Stream.of(
                domain.attribute("type").map("--virttype="::concat).stream(),
                domain.attributes("os/type", "arch").stream().map("--arch="::concat),
                domain.attributes("os/type", "machine").stream().map("--machine="::concat))
            .flatMap(words -> words)
            .toList());
  }
}

package ha.vm;

import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The QEMU command of a restore test. The guest has no network, no UUID and no access to a device
 * of the host. libvirt is not used, so no agent can take the guest for the real VM.
 */
public record IsolatedGuest(VmRecord vm) {
  public static final String PROGRAM = "qemu-system-x86_64";

  /** Why this command cannot boot the VM, as the end of a sentence. */
  public Optional<String> obstacle() {
    if (vm.hypervisor() == HypervisorType.XEN) {
      return Optional.of("it is a Xen guest");
    }
    return vm.spec()
        .value(VmSpec.RAW)
        .filter(raw -> DomainElement.parse("<raw>" + raw + "</raw>").all("os").findAny().isPresent())
        .map(_ -> "its setting 'raw' changes the firmware");
  }

  /**
   * The guest agent is on the standard input and output. Writes go to temporary files.
   *
   * @param images the raw image of each attached disk, by its volume number
   * @param help the output of {@code -help}, which shows how this QEMU gives up root's privileges
   */
  public List<String> command(Map<Integer, String> images, String help) {
    boolean kvm = vm.hypervisor() == HypervisorType.KVM;
    List<String> words = new ArrayList<>(List.of(PROGRAM));
    add(words, "-name restore-test.%s -nodefaults -no-user-config -display none", vm.name());
    add(words, "-machine %s -accel %s", vm.platform().machineType(), kvm ? "kvm" : "tcg");
    add(words, "-cpu %s", vm.spec().cpuModel().orElse(vm.platform().cpuModel()));
    add(words, "-m %dM -smp %d", vm.spec().memoryBytes() >> 20, Math.min(2, vm.spec().cpus()));
    add(words, "-nic none -sandbox on,spawn=deny,resourcecontrol=deny");
    add(words, help.contains("user=username") ? "-run-with user=nobody" : "-runas nobody");
    add(words, "-device VGA,addr=1 -device virtio-rng-pci,addr=2 -serial null");
    add(words, "-device virtio-serial-pci,addr=3 -chardev stdio,id=agent,signal=off");
    add(words, "-device virtserialport,chardev=agent,nr=1,name=org.qemu.guest_agent.0");
    for (VmDevice disk : vm.attached(DeviceType.DISK)) {
      int number = disk.volumeNumber().orElseThrow();
      int port = disk.port();
      add(words, "-device pcie-root-port,id=port%d,chassis=%d,addr=%x", port, port, port + 3);
      add(
          words,
          "-drive if=none,id=disk%d,format=raw,snapshot=on,werror=report,file=%s",
          number,
          Objects.requireNonNull(images.get(number)));
      add(
          words,
          "-device virtio-blk-pci,bus=port%d,drive=disk%d,serial=%s%s",
          port,
          number,
          disk.name(),
          number == 0 ? ",bootindex=1" : "");
    }
    return words;
  }

  private static void add(List<String> words, String format, Object... values) {
    words.addAll(List.of(format.formatted(values).split(" ", -1)));
  }
}

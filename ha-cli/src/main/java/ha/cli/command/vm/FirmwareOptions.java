package ha.cli.command.vm;

import ha.model.vm.VmSpec;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the guest's operating system and firmware. The leader validates the values. */
final class FirmwareOptions {
  @Option(
      names = "--os",
      paramLabel = "linux|windows",
      description =
          "Operating system (default: linux). windows selects devices that its installer supports,"
              + " UEFI, Secure Boot and a TPM.")
  private @Nullable String os;

  @Option(
      names = "--firmware",
      paramLabel = "bios|uefi",
      description = "Firmware for KVM (default: bios).")
  private @Nullable String firmware;

  @Option(names = "--secure-boot", description = "Use UEFI with Secure Boot.")
  private boolean secureBoot;

  @Option(names = "--tpm", description = "Add a TPM 2.0.")
  private boolean tpm;

  /** A setting from {@code --set} takes precedence. */
  SortedMap<String, String> addedTo(Map<String, String> settings) {
    SortedMap<String, String> all = new TreeMap<>(settings);
    if (os != null) {
      all.putIfAbsent(VmSpec.OS, os);
    }
    if (firmware != null) {
      all.putIfAbsent(VmSpec.FIRMWARE, firmware);
    }
    if (secureBoot) {
      all.putIfAbsent(VmSpec.SECURE_BOOT, "true");
    }
    if (tpm) {
      all.putIfAbsent(VmSpec.TPM, "true");
    }
    return all;
  }
}

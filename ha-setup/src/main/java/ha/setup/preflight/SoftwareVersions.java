package ha.setup.preflight;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The versions of the software that must be compatible for replication and live migration. */
final class SoftwareVersions {
  private static final List<String> QEMU =
      List.of(
          "/usr/libexec/qemu-kvm", "/usr/bin/qemu-system-x86_64", "/usr/bin/qemu-system-aarch64");
  private static final Pattern RELEASE = Pattern.compile("\\d+\\.\\d+");

  private SoftwareVersions() {}

  /** Only the major and minor numbers, so that routine updates cause no finding. */
  static SortedMap<String, String> of(FactSource source, Consumer<PreflightIssue> skipped) {
    SortedMap<String, String> found = new TreeMap<>();
    source.text("/sys/module/drbd/version").ifPresent(version -> found.put("DRBD", version));
    if (VmReadiness.isXenHost(source)) {
      String xen = "/sys/hypervisor/version/";
      source
          .text(xen + "major")
          .ifPresent(
              major -> found.put("Xen", major + "." + source.text(xen + "minor").orElse("0")));
    }
    Optional<String> qemu = QEMU.stream().filter(file -> Files.exists(source.at(file))).findFirst();
    try {
      if (qemu.isPresent()) {
        found.put("QEMU", source.output(qemu.get(), "--version"));
      }
    } catch (FactSource.ToolFailure e) {
      skipped.accept(e.skipped("the version of QEMU"));
    }
    found.replaceAll((_, output) -> {
      Matcher release = RELEASE.matcher(output);
      return release.find() ? release.group() : output.strip();
    });
    return found;
  }
}

package ha.setup.preflight;

import ha.host.lvm.LvmDeviceSettings;
import ha.host.lvm.LvmDriver;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;

/** Checks that the host cannot activate a guest's logical volumes, which would block a demotion. */
final class LvmFilter {

  /** The device of the first managed volume. */
  private static final String DEVICE = "/dev/drbd100";

  /** udev links each block device by its major and minor number. */
  private static final String ALIAS = "/dev/block/147:100";

  /** LVM reads this file after {@code lvm.conf}. */
  static final String LOCAL_FILE = "/etc/lvm/lvmlocal.conf";

  private static final String SECTION =
      """

      # Added by hactl init. The host must not activate the logical volumes of its guests.
      devices {
      \tglobal_filter = [ "r|^/dev/drbd|" ]
      }
      """;

  private LvmFilter() {}

  static Optional<PreflightIssue> check(FactSource source, Definitions definitions) {
    if (definitions.primitives().stream().noneMatch(DrbdVolumes::isOne)
        || definitions.primitives().stream()
            .noneMatch(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))) {
      return Optional.empty();
    }
    return check(source);
  }

  /** Adds the filter unless the owner has written one. Returns the issue that remains. */
  static Optional<PreflightIssue> add(FactSource source) {
    Path file = source.at(LOCAL_FILE);
    try {
      if (!source.query(LvmDriver.deviceSettings()).hasOwnGlobalFilter()
          && !source.text(file).orElse("").contains(SECTION.strip())) {
        Files.writeString(
            file,
            SECTION,
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND,
            StandardOpenOption.SYNC);
      }
      return check(source);
    } catch (FactSource.ToolFailure e) {
      return Optional.of(e.skipped("the LVM filter"));
    } catch (IOException e) {
      return Optional.of(
          PreflightIssue.warns(
              SetupCode.HOST_NOT_PREPARED,
              "cannot write " + LOCAL_FILE + ": " + e.getMessage(),
              "fix the cause, and repeat the command"));
    }
  }

  static Optional<PreflightIssue> check(FactSource source) {
    if (!Files.isDirectory(source.at("/etc/lvm"))) {
      return Optional.empty();
    }
    try {
      LvmDeviceSettings settings = source.query(LvmDriver.deviceSettings());
      // With a devices file, LVM uses only the listed devices and ignores the filters.
      boolean listed = settings.usesDevicesFile() && Files.exists(source.at(LvmDevicesFile.PATH));
      return listed || settings.rejects(List.of(DEVICE, ALIAS))
          ? Optional.empty()
          : Optional.of(
              PreflightIssue.warns(
                  SetupCode.LVM_SCANS_DRBD,
                  "LVM scans DRBD devices, so a guest's logical volumes can block the move of its"
                      + " VM",
                  "unless the host itself uses LVM on DRBD, remove any rule that accepts all"
                      + " devices, and put this rule first in the devices section"
                      + " of /etc/lvm/lvm.conf: global_filter = [\"r|^/dev/drbd|\"]"));
    } catch (FactSource.ToolFailure e) {
      return Optional.of(e.skipped("the LVM filter"));
    } catch (PatternSyntaxException e) {
      return Optional.of(
          PreflightIssue.unseen(
              SetupCode.CHECK_SKIPPED,
              "cannot check the LVM filter: unsupported pattern " + e.getPattern(),
              "check that global_filter in /etc/lvm/lvm.conf rejects " + DEVICE));
    }
  }
}

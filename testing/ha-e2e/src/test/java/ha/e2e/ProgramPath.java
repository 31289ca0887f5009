package ha.e2e;

import ha.agents.Tools;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The search path of the daemons under test. It lacks the storage and hypervisor tools, which would
 * fail for an ordinary user, and act on the host's volumes and VMs for root.
 */
final class ProgramPath {
  private static final Pattern HIDDEN = Pattern.compile("(lv|vg|pv|drbd|xen).*|dmsetup|virsh|xl");

  static final String FLAG = "-Dha.path=" + link(HIDDEN.asMatchPredicate().negate());

  private ProgramPath() {}

  /** For a daemon that has its own libvirtd. */
  static String flagWithVirsh() {
    return FLAG + ":" + link("virsh"::equals);
  }

  private static Path link(Predicate<String> wanted) {
    try {
      Path links = Files.createTempDirectory("ha-programs-");
      links.toFile().deleteOnExit();
      // Resources may run as other users.
      Files.setPosixFilePermissions(links, PosixFilePermissions.fromString("rwxr-xr-x"));
      for (String directory : Tools.PATH.split(":", -1)) {
        for (String name : Objects.requireNonNullElse(new File(directory).list(), new String[0])) {
          Path link = links.resolve(name);
          if (wanted.test(name) && !Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(link, Path.of(directory, name)).toFile().deleteOnExit();
          }
        }
      }
      return links;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package ha.host.xen;

import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The log of the xl process that watches a domain. It is the only record of why a domain ended. */
public final class XlLog {
  /** From create_domain in xl_vmcontrol.c. The reason code 0 is a power-off. */
  private static final Pattern EVENT =
      Pattern.compile(
          "(?m)^(?:Waiting for domain |Domain \\d+ has shut down, reason code (\\d+) )");

  private XlLog() {}

  public static boolean endsWithPowerOff(Path system, String name) {
    return Stream.of(name, name + Domain.INCOMING)
        .map(domain -> system.resolve("var/log/xen/xl-" + domain + ".log"))
        .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
        .flatMap(OptionalFiles::anyText)
        .flatMap(log -> EVENT.matcher(log).results().reduce((_, later) -> later))
        .filter(event -> "0".equals(event.group(1)))
        .isPresent();
  }
}

package ha.model.vm;

import java.util.Optional;

/** The limits of a VM's memory and CPUs. */
public final class VmSizes {
  public static final String EXAMPLE = "use values such as --memory 4G --cpus 2";
  private static final long MIB = 1 << 20;
  private static final int MAX_CPUS = 255;

  private VmSizes() {}

  public static Optional<String> problem(long memoryBytes, int cpus) {
    if (memoryBytes < 64 * MIB || memoryBytes % MIB != 0) {
      return Optional.of("the memory must be at least 64 MiB, in whole MiB");
    }
    return Optional.of("the number of CPUs must be between 1 and " + MAX_CPUS)
        .filter(_ -> cpus < 1 || cpus > MAX_CPUS);
  }

  /** A size for the configuration, which needs a unit. It is rounded up to whole MiB. */
  public static String text(long bytes) {
    long mib = Math.ceilDiv(bytes, MIB);
    return mib % 1024 == 0 ? mib / 1024 + "GiB" : mib + "MiB";
  }
}

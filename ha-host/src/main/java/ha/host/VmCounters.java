package ha.host;

import java.util.Optional;

/**
 * A VM's load. The totals restart with its domain. A value is absent if the hypervisor does not
 * report it.
 */
public record VmCounters(
    Optional<Long> cpus,
    Optional<Long> cpuMillis,
    Optional<Long> memoryBytes,
    Optional<Long> readBytes,
    Optional<Long> writtenBytes,
    Optional<Long> receivedBytes,
    Optional<Long> sentBytes) {}

package ha.host.view;

import ha.host.VmCounters;
import java.time.Instant;

/** A VM's counters at one moment. */
public record VmSample(VmCounters counters, Instant at) {}

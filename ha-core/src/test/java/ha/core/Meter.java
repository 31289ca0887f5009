package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import java.lang.management.ManagementFactory;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Measures the cost of core steps by event, on one thread. The measure is allocated memory, which
 * grows with the work but, unlike time, does not depend on the host's speed or load.
 */
final class Meter {
  private static final ThreadMXBean THREAD = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** Allows for a step that commits thousands of entries. */
  private static final long MAX_BYTES = 16L << 20;

  final Map<String, LongSummaryStatistics> bytes = new TreeMap<>();

  <T> T measured(CoreEvent event, Supplier<T> step) {
    long before = THREAD.getCurrentThreadAllocatedBytes();
    T result = step.get();
    long taken = THREAD.getCurrentThreadAllocatedBytes() - before;
    bytes.computeIfAbsent(name(event), _ -> new LongSummaryStatistics()).accept(taken);
    return result;
  }

  void assertEachStepIsSmall() {
    bytes.forEach((event, steps) -> assertThat(steps.getMax()).as(event).isLessThan(MAX_BYTES));
  }

  private static String name(CoreEvent event) {
    return switch (event) {
      case CoreEvent.ForAgreement(AgreementEvent.PeerMessageReceived e) ->
          e.message().getClass().getSimpleName();
      case CoreEvent.MessageReceived e -> e.message().getClass().getSimpleName();
      case CoreEvent e -> e.getClass().getSimpleName();
    };
  }
}

package ha.fencing.ipmi;

import ha.fencing.ipmi.wire.CipherSuite;
import java.util.List;
import java.util.Optional;

/** Which cipher suites the configuration allows. */
public enum CipherSuitePolicy {
  /** Prefers suite 17, and falls back to suite 3 if the BMC refuses it. */
  AUTO,
  ONLY_17,
  ONLY_3;

  /** Parses {@code auto}, {@code 17} or {@code 3}. */
  static CipherSuitePolicy of(String text) {
    return text.equals("auto") ? AUTO : text.equals("17") ? ONLY_17 : ONLY_3;
  }

  /** The allowed suites, starting with the one that last worked on this BMC. */
  List<CipherSuite> inOrder(Optional<CipherSuite> remembered) {
    return switch (this) {
      case ONLY_17 -> List.of(CipherSuite.SUITE_17);
      case ONLY_3 -> List.of(CipherSuite.SUITE_3);
      case AUTO ->
          remembered.equals(Optional.of(CipherSuite.SUITE_3))
              ? List.of(CipherSuite.SUITE_3, CipherSuite.SUITE_17)
              : List.of(CipherSuite.SUITE_17, CipherSuite.SUITE_3);
    };
  }
}

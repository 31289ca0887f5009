package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.Privilege;
import ha.fencing.ipmi.wire.Rakp;
import ha.fencing.ipmi.wire.SequenceWindow;
import ha.fencing.ipmi.wire.SessionCipher;
import java.util.Optional;

/** The BMC's state for one session. Owned by the BMC's thread. */
final class BmcSession {
  final int id;
  final int console;
  final CipherSuite suite;
  final SequenceWindow window = new SequenceWindow();
  long lastUsedNanos = System.nanoTime();
  Optional<Exchange> exchange = Optional.empty();
  Optional<SessionCipher> cipher = Optional.empty();
  Privilege privilege = Privilege.USER;
  Privilege most = Privilege.USER;
  int sequence;

  BmcSession(int id, int console, CipherSuite suite) {
    this.id = id;
    this.console = console;
    this.suite = suite;
  }

  /** A key exchange in progress. */
  record Exchange(BmcUser user, Rakp rakp) {}
}

package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Secret;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.fencing.ipmi.wire.Privilege;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;

/** Loads the IPMI and cryptography code before a failover needs it. */
public final class IpmiWarmUp {
  private static final int PASSWORD = 16;

  private IpmiWarmUp() {}

  /**
   * Powers off a simulated BMC on the loopback interface with each cipher suite. Without this, the
   * first handshake of a process was measured at up to 3.5 s. Returns within {@code limit}. A
   * failure is harmless.
   *
   * @return the result, for the log
   */
  public static FenceResult warmUp(Duration limit) {
    Deadline deadline = Deadline.after(limit);
    byte[] random = new byte[PASSWORD];
    new SecureRandom().nextBytes(random);
    FenceResult result = FenceResult.failed(Cause.TIMEOUT, "no time");
    try (Secret password = Secret.of(random);
        Secret kg = Secret.none()) {
      for (CipherSuitePolicy choice :
          new CipherSuitePolicy[] {CipherSuitePolicy.ONLY_3, CipherSuitePolicy.ONLY_17}) {
        BmcUser user = new BmcUser("warm-up", random, Privilege.OPERATOR);
        try (SimulatedBmc bmc = SimulatedBmc.of(new MemoryPower(true), user).start()) {
          IpmiSettings settings =
              IpmiSettings.of("127.0.0.1", bmc.port(), "warm-up", Path.of("")).with(choice);
          InetSocketAddress address =
              new InetSocketAddress(InetAddress.ofLiteral(settings.host()), settings.port());
          try (BmcLink link = new BmcLink(address, deadline, settings.connectTimeout());
              IpmiOperation operation =
                  new IpmiOperation(
                      link,
                      new IpmiLogin(link, new Bmc(), settings, password, kg),
                      Duration.ZERO)) {
            result = operation.off(() -> true);
          }
        }
      }
      return result;
    } catch (IpmiFailure e) {
      return FenceResult.failed(e.why(), e.detail());
    }
  }
}

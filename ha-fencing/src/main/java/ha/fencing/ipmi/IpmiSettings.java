package ha.fencing.ipmi;

import ha.fencing.ipmi.wire.Privilege;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The connection and login settings of one BMC.
 *
 * @param host an IPv4 address, IPv6 address or host name
 * @param user at most 16 bytes
 * @param passwordFile read for each operation
 * @param kgFile the file with the BMC key (Kg), if one is set; a {@code 0x} prefix means
 *     hexadecimal
 * @param connectTimeout how long to wait for the first response before the BMC is unreachable
 * @param timeout the time limit for a power-off or power-on
 * @param settle how long the power must stay off before it is confirmed
 */
public record IpmiSettings(
    String host,
    int port,
    String user,
    Path passwordFile,
    Optional<Path> kgFile,
    CipherSuitePolicy suite,
    Privilege privilege,
    Duration connectTimeout,
    Duration timeout,
    Duration settle) {
  /** Settings with the default cipher suite, privilege and timeouts. */
  public static IpmiSettings of(String host, int port, String user, Path passwordFile) {
    return new IpmiSettings(
        host,
        port,
        user,
        passwordFile,
        Optional.empty(),
        CipherSuitePolicy.AUTO,
        Privilege.OPERATOR,
        Duration.ofSeconds(5),
        Duration.ofSeconds(20),
        Duration.ZERO);
  }

  public IpmiSettings with(CipherSuitePolicy other) {
    return new IpmiSettings(
        host, port, user, passwordFile, kgFile, other, privilege, connectTimeout, timeout, settle);
  }

  /** Returns a copy with another password file. */
  public IpmiSettings with(Path other) {
    return new IpmiSettings(
        host, port, user, other, kgFile, suite, privilege, connectTimeout, timeout, settle);
  }

  public IpmiSettings with(Privilege other) {
    return new IpmiSettings(
        host, port, user, passwordFile, kgFile, suite, other, connectTimeout, timeout, settle);
  }

  public IpmiSettings withTimes(Duration connect, Duration all, Duration settleTime) {
    return new IpmiSettings(
        host, port, user, passwordFile, kgFile, suite, privilege, connect, all, settleTime);
  }

  /** The address in the form {@code host:port}. */
  public String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}

package ha.setup.preflight;

import ha.api.NodeCheckup.CertificateExpiry;
import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Reads the certificates that external fence agents verify, because such an agent fails once the
 * certificate has expired. The built-in Redfish agent compares a fingerprint and ignores the
 * expiry.
 */
final class DeviceCertificates {
  private static final int TIMEOUT_MILLIS = 3000;

  private DeviceCertificates() {}

  /**
   * Each node reads the devices of the next node, because a server often cannot reach its own BMC.
   */
  static List<CertificateExpiry> of(
      Definitions definitions, NodeName self, Consumer<PreflightIssue> skipped) {
    List<NodeName> nodes = List.copyOf(definitions.withoutWitnesses().nodes().keySet());
    NodeName next = nodes.get((nodes.indexOf(self) + 1) % nodes.size());
    List<DeviceId> ids =
        FenceTopology.levels(definitions, next).stream().flatMap(List::stream).toList();
    List<CertificateExpiry> found = new ArrayList<>();
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      try {
        if (ids.contains(device.id()) && verifiesCertificate(device)) {
          found.add(new CertificateExpiry(Optional.of(device.id()), expiry(address(device))));
        }
      } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
        skipped.accept(
            PreflightIssue.unseen(
                SetupCode.CHECK_SKIPPED,
                "cannot check the certificate of " + device.id() + ": " + e.getMessage(),
                "hactl fence test " + next));
      }
    }
    return found;
  }

  /** The options of the fence-agents library. In fence_redfish, {@code ssl} is on by default. */
  private static boolean verifiesCertificate(FenceDeviceDefinition device) {
    return !isOn(device, "ssl_insecure")
        && (isOn(device, "ssl")
            || isOn(device, "ssl_secure")
            || device.agent().equals("fence_redfish"));
  }

  private static boolean isOn(FenceDeviceDefinition device, String name) {
    return parameter(device, name, name.replace('_', '-')).orElse("").matches("(?i)1|yes|on|true");
  }

  private static Optional<String> parameter(FenceDeviceDefinition device, String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.ofNullable(device.parameters().get(name)))
        .findFirst();
  }

  private static InetSocketAddress address(FenceDeviceDefinition device) throws IOException {
    String host =
        parameter(device, "ip", "ipaddr")
            .orElseThrow(() -> new IOException("the device has no 'ip' parameter"));
    // fence_redfish also accepts HOST:PORT.
    String[] parts = host.split(":", -1);
    return parts.length == 2
        ? new InetSocketAddress(parts[0], Integer.parseInt(parts[1]))
        : new InetSocketAddress(host, Integer.parseInt(parameter(device, "ipport").orElse("443")));
  }

  private static Instant expiry(InetSocketAddress address)
      throws IOException, GeneralSecurityException {
    ExpiryRecorder recorder = new ExpiryRecorder();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {recorder}, null);
    try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
      socket.connect(address, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.startHandshake();
    } catch (IOException e) {
      return recorder.expiry.orElseThrow(() -> e);
    }
    throw new IOException("the device presented no certificate");
  }

  /** Trusts no certificate, so the handshake ends as soon as the certificate has arrived. */
  private static final class ExpiryRecorder implements X509TrustManager {
    private Optional<Instant> expiry = Optional.empty();

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      expiry = Optional.of(chain[0].getNotAfter().toInstant());
      throw new CertificateException("only the expiry is needed");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("this is not a server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}

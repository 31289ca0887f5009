package ha.fencing.redfish.sim;

import ha.fencing.ipmi.sim.PowerSwitch;
import ha.fencing.ipmi.sim.SimulatedSensors;
import ha.fencing.redfish.https.CertificatePin;
import ha.fencing.redfish.https.HttpMessage;
import ha.fencing.redfish.https.HttpsOrigin;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A Redfish controller on a free port of 127.0.0.1. Thread-safe. */
public final class SimulatedRedfish implements AutoCloseable {
  /** The name of the account. */
  public static final String USER = "ha";

  private static final String HOST = "127.0.0.1";
  private static final int IDLE_MILLIS = 30_000;

  public final RedfishBehavior behavior = new RedfishBehavior();
  public final SimulatedSensors sensors = new SimulatedSensors();

  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger sensorRequests = new AtomicInteger();
  private final RedfishService service;
  private final ServerSocket listener;
  private volatile SimulatedCertificate certificate = SimulatedCertificate.create();

  /** Starts the controller. */
  public SimulatedRedfish(PowerSwitch power, String password) throws IOException {
    service = new RedfishService(power, password, behavior, sensors);
    listener = new ServerSocket(0, 0, InetAddress.ofLiteral(HOST));
    Thread.ofVirtual().name("simulated-redfish").start(this::accept);
  }

  public HttpsOrigin origin() {
    return new HttpsOrigin(HOST, listener.getLocalPort());
  }

  public CertificatePin certificate() {
    return certificate.pin();
  }

  public void renewCertificate() {
    certificate = SimulatedCertificate.create();
  }

  /** The reset types of all authorized power commands so far. */
  public List<String> commands() {
    return List.copyOf(service.commands);
  }

  public int connections() {
    return connections.get();
  }

  public int requests() {
    return requests.get();
  }

  public int sensorRequests() {
    return sensorRequests.get();
  }

  public int openSessions() {
    return service.sessions.size();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        connections.incrementAndGet();
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException e) {
      // The controller was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket;
        Socket tls = certificate.context().getSocketFactory().createSocket(socket, null, true)) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(IDLE_MILLIS);
      HttpMessage request = HttpMessage.readRequest(new BufferedInputStream(tls.getInputStream()));
      requests.incrementAndGet();
      Thread.sleep(behavior.responseTime);
      if (request.startLine().contains(RedfishDocuments.CHASSIS + "/")) {
        sensorRequests.incrementAndGet();
        Thread.sleep(behavior.sensorTime);
      }
      HttpMessage response = service.answer(request);
      if (request.body().isEmpty() || !behavior.has(RedfishQuirk.DROPS_RESPONSE)) {
        response.writeTo(tls.getOutputStream());
      }
    } catch (IOException e) {
      // The client has closed the connection.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}

package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ConsoleMessages.NodeConsole;
import ha.api.ServerCertificate;
import ha.model.json.Json;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** A script that calls one node's console port. It checks every exchange against the schemas. */
final class TokenClient implements AutoCloseable {
  private final OpenApiValidator validator = new OpenApiValidator(OpenApiTest.GENERATED);
  private final URI start;
  private final String token;
  private final HttpClient http;

  TokenClient(NodeConsole console, String token) throws GeneralSecurityException {
    this.start = URI.create(console.urls().getFirst());
    this.token = token;
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, new TrustManager[] {new PinnedFingerprint(console.fingerprint())}, null);
    this.http = HttpClient.newBuilder().sslContext(tls).build();
  }

  HttpResponse<String> get(String target) {
    return send(request(target).build());
  }

  HttpResponse<String> post(String path, Record body) {
    String json = Json.text(body);
    assertThat(validator.requestErrors("POST", path, json)).as(json).isEmpty();
    return send(request(path).POST(HttpRequest.BodyPublishers.ofString(json)).build());
  }

  private HttpRequest.Builder request(String target) {
    return HttpRequest.newBuilder(start.resolve(target))
        .timeout(TestCluster.PATIENCE)
        .header("Authorization", "Bearer " + token);
  }

  private HttpResponse<String> send(HttpRequest request) {
    HttpResponse<String> response =
        http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    String path = request.uri().getPath();
    assertThat(
            validator.responseErrors(
                request.method(), path, response.statusCode(), response.body()))
        .as(path)
        .isEmpty();
    return response;
  }

  @Override
  public void close() {
    http.shutdownNow();
  }

  /** Accepts only the certificate that the node has announced, as a careful user does. */
  private static final class PinnedFingerprint extends X509ExtendedTrustManager {
    private final String fingerprint;

    PinnedFingerprint(String fingerprint) {
      this.fingerprint = fingerprint;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      byte[] expected = HexFormat.ofDelimiter(":").parseHex(fingerprint);
      if (!Arrays.equals(expected, ServerCertificate.fingerprint(chain[0]))) {
        throw new CertificateException("the certificate has another fingerprint");
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}

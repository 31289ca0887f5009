package ha.daemon.alert;

import ha.api.AlertMessage;
import ha.api.Product;
import ha.model.Durations;
import ha.model.definition.AlertDefinition;
import ha.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Posts a message as JSON; a status of 2xx means that it was taken. Of the URL no more than its
 * host is ever told, and nothing of an answer but its status: both may hold a secret.
 */
record Webhook(AlertDefinition.ByWebhook webhook, Path directory) implements Transport {
  /** Where Debian and Red Hat keep what the system trusts; our own Java does not look there. */
  private static final List<String> TRUSTED =
      List.of("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt");

  @Override
  public String where() {
    return "webhook "
        + webhook
            .url()
            .map(url -> "at " + host(url))
            .orElseGet(() -> "in " + webhook.urlFile().orElseThrow());
  }

  private static String host(String url) {
    return url.replaceFirst("^https?://([^/?]*).*", "$1");
  }

  @Override
  public void deliver(AlertMessage message, Duration timeout)
      throws Undelivered, InterruptedException {
    String url = url();
    try {
      int status = post(connection(url, timeout), Json.bytes(message), timeout);
      if (status / 100 != 2) {
        throw Undelivered.refused(host(url) + " answered with status " + status);
      }
    } catch (SocketTimeoutException | TimeoutException e) {
      throw Undelivered.unreached(host(url) + " did not answer within " + Durations.text(timeout));
    } catch (UnknownHostException e) {
      throw Undelivered.unreached("the name of " + host(url) + " is not known");
    } catch (SocketException | SSLException e) {
      throw Undelivered.unreached(host(url) + ": " + e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      throw Undelivered.unreached(
          host(url) + " cannot be spoken with in HTTP: " + e.getClass().getSimpleName());
    }
  }

  private String url() throws Undelivered {
    if (webhook.url().isPresent()) {
      return webhook.url().get();
    }
    Path file = directory.resolve(webhook.urlFile().orElseThrow());
    return Optional.of(Transport.secret(file).strip())
        .filter(AlertDefinition.ByWebhook::isUrl)
        .orElseThrow(
            () -> Undelivered.unreached(file + " holds no URL of HTTP, or one with a login"));
  }

  private HttpURLConnection connection(String url, Duration timeout)
      throws IOException, Undelivered {
    HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
    connection.setRequestMethod("POST");
    connection.setDoOutput(true);
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setRequestProperty("User-Agent", "had/" + Product.version());
    if (webhook.tokenFile().isPresent()) {
      connection.setRequestProperty(
          "Authorization",
          "Bearer " + Transport.secret(directory.resolve(webhook.tokenFile().get())));
    }
    if (connection instanceof HttpsURLConnection secure) {
      Optional<Path> trusted =
          webhook
              .caFile()
              .map(directory::resolve)
              .or(() -> TRUSTED.stream().map(Path::of).filter(Files::exists).findFirst());
      if (trusted.isPresent()) {
        secure.setSSLSocketFactory(trusting(trusted.get()));
      }
    }
    return connection;
  }

  /**
   * On a thread of its own: the connection's times hold for each read, not for all, nor for names.
   */
  private static int post(HttpURLConnection connection, byte[] body, Duration timeout)
      throws IOException, InterruptedException, TimeoutException {
    connection.setFixedLengthStreamingMode(body.length);
    FutureTask<Integer> status =
        new FutureTask<>(() -> {
          try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
          }
          return connection.getResponseCode();
        });
    Thread.ofPlatform().daemon().name("webhook").start(status);
    try {
      return status.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } finally {
      connection.disconnect();
    }
  }

  private static SSLSocketFactory trusting(Path file) throws Undelivered {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + store.size(), certificate);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      throw Undelivered.unreached("no certificates can be read from " + file + ": " + e);
    }
  }
}

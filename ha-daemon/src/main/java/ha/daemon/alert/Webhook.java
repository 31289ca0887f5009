package ha.daemon.alert;

import ha.api.AlertMessage;
import ha.api.Product;
import ha.model.Durations;
import ha.model.definition.AlertDefinition;
import ha.model.definition.WebhookFormat;
import ha.model.key.Spelling;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/**
 * Posts a message. A status of 2xx means that it was accepted. Errors show only the host of the URL
 * and the status of the response, because the rest may contain secrets.
 */
final class Webhook implements Transport {
  /** Services that cannot use the default format. A Teams workflow even reports success. */
  private static final Map<WebhookFormat, String> SERVICE_URLS =
      Map.of(
          WebhookFormat.TEAMS, "https://[^/]*\\.(logic\\.azure|api\\.powerplatform)\\.com[:/].*",
          WebhookFormat.DISCORD, "https://discord(app)?\\.com/api/(?!.*/slack\\b).*",
          WebhookFormat.PAGERDUTY, "https://events\\.(eu\\.)?pagerduty\\.com/v2/enqueue",
          WebhookFormat.NTFY, "https://ntfy\\.sh/[^?]*");

  /** The older connectors of Teams report errors in the body of a response with status 200. */
  private static final Pattern TEAMS_ERROR = Pattern.compile("returned HTTP error (\\d{3})");

  /** The JDK reports the response to CONNECT only in the text of its exception. */
  private static final Pattern TUNNEL_ERROR = Pattern.compile("Proxy returns \"\\S+ (\\d{3})");

  private static final int MAX_RESPONSE_BYTES = 1024;

  private final AlertDefinition.ByWebhook webhook;
  private final Path directory;
  private final ProxySettings proxies;

  /** Known once the URL has been read. */
  private volatile String formatHint = "";

  Webhook(AlertDefinition.ByWebhook webhook, Path directory, ProxySettings proxies) {
    this.webhook = webhook;
    this.directory = directory;
    this.proxies = proxies;
  }

  @Override
  public String where() {
    return "webhook "
        + webhook
            .url()
            .map(url -> "at " + host(url))
            .orElseGet(() -> "with the URL in " + webhook.urlFile().orElseThrow())
        + webhook.format().map(format -> " (" + Spelling.of(format) + ")").orElse(formatHint);
  }

  private static String host(String url) {
    return url.replaceFirst("^https?://([^/?]*).*", "$1");
  }

  /** Advice for the URL of a known service, or empty. */
  static String formatHint(String url) {
    return SERVICE_URLS.entrySet().stream()
        .filter(service -> url.matches(service.getValue()))
        .map(
            service -> " (this URL probably needs 'format: " + Spelling.of(service.getKey()) + "')")
        .findFirst()
        .orElse("");
  }

  @Override
  public boolean fits(AlertMessage message) {
    return WebhookRequest.fits(webhook, message);
  }

  @Override
  public Receipt deliver(AlertMessage message, Duration timeout)
      throws DeliveryException, InterruptedException {
    String url = url();
    formatHint = webhook.isCustomized() ? "" : formatHint(url);
    String token =
        webhook.tokenFile().isPresent()
            ? Transport.secret(directory.resolve(webhook.tokenFile().get()))
            : "";
    try {
      new Post(WebhookRequest.of(webhook, url, token, message), timeout).run();
      return Receipt.ACCEPTED;
    } catch (MalformedURLException | IllegalArgumentException e) {
      throw DeliveryException.unreached(
          "the URL or the token for "
              + host(url)
              + " contains characters that HTTP does not allow");
    }
  }

  private String url() throws DeliveryException {
    if (webhook.url().isPresent()) {
      return webhook.url().get();
    }
    Path file = directory.resolve(webhook.urlFile().orElseThrow());
    return Optional.of(Transport.secret(file).strip())
        .filter(AlertDefinition.ByWebhook::isUrl)
        .orElseThrow(() ->
            DeliveryException.unreached(
                file + " must contain an HTTP or HTTPS URL without a user name or password"));
  }

  private record Response(int status, Duration retryAfter) {}

  /** One request and its response. */
  private final class Post {
    private final WebhookRequest request;
    private final Duration timeout;
    private final URL url;
    private final Optional<ProxySettings.HttpProxy> proxy;
    private final TrustedCertificates trusted;
    private final String target;
    private volatile boolean connected;

    Post(WebhookRequest request, Duration timeout) throws MalformedURLException, DeliveryException {
      this.request = request;
      this.timeout = timeout;
      this.url = URI.create(request.url()).toURL();
      this.proxy = proxies.proxyFor(url);
      this.trusted = TrustedCertificates.of(webhook.caFile().map(directory::resolve));
      this.target = host(request.url()) + proxy.map(via -> " (via proxy " + via + ")").orElse("");
    }

    void run() throws DeliveryException, InterruptedException {
      Response response;
      try {
        response = await(connection());
      } catch (SocketTimeoutException | TimeoutException e) {
        throw DeliveryException.unreached(
            target + " did not respond within " + Durations.text(timeout));
      } catch (UnknownHostException e) {
        String name = proxy.map(via -> "proxy " + via).orElse(target);
        throw DeliveryException.unreached("cannot resolve the host name of " + name);
      } catch (IOException e) {
        // Some servers close the connection on a request that they dislike.
        throw connected
            ? DeliveryException.refused(describe(e))
            : DeliveryException.unreached(describe(e));
      }
      if (response.status() / 100 != 2) {
        String why = target + " returned HTTP status " + response.status() + formatHint;
        throw switch (response.status()) {
          case 400, 413, 422 -> DeliveryException.invalid(why);
          case 429, 503 -> DeliveryException.busy(why, response.retryAfter());
          case 301, 302, 307, 308, 401, 404, 405, 407, 408, 410, 502, 504 ->
              DeliveryException.unreached(why);
          default -> DeliveryException.refused(why);
        };
      }
    }

    private String describe(IOException e) {
      Matcher tunnel = TUNNEL_ERROR.matcher(String.valueOf(e.getMessage()));
      if (tunnel.find()) {
        return target + ": the proxy returned HTTP status " + tunnel.group(1);
      } else if (e.getCause() instanceof CertificateException) {
        return "%s: %s (trusted CAs: %s; set 'ca-file' to trust other CAs)"
            .formatted(target, e.getMessage(), trusted.source());
      } else if (e instanceof SocketException || e instanceof SSLException) {
        return target + ": " + e.getMessage();
      }
      return target + " did not return a valid HTTP response: " + e.getClass().getSimpleName();
    }

    private HttpURLConnection connection() throws IOException, DeliveryException {
      HttpURLConnection connection = ProxySettings.open(url, proxy);
      connection.setRequestMethod("POST");
      connection.setDoOutput(true);
      connection.setInstanceFollowRedirects(false);
      connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
      connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
      connection.setRequestProperty("User-Agent", "had/" + Product.version());
      request.headers().forEach(connection::setRequestProperty);
      if (connection instanceof HttpsURLConnection secure) {
        secure.setSSLSocketFactory(trusted.sockets());
      }
      return connection;
    }

    /** Uses a thread, because the connection's timeouts cover neither DNS nor the whole request. */
    private Response await(HttpURLConnection connection)
        throws IOException, InterruptedException, TimeoutException {
      FutureTask<Response> response = new FutureTask<>(() -> exchange(connection));
      Thread.ofPlatform().daemon().name("webhook").start(response);
      try {
        return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
      } finally {
        // This blocks while the other thread reads a response body.
        Thread.ofPlatform().daemon().name("webhook-close").start(connection::disconnect);
      }
    }

    private Response exchange(HttpURLConnection connection) throws IOException {
      byte[] body = request.body().getBytes(StandardCharsets.UTF_8);
      connection.setFixedLengthStreamingMode(body.length);
      connection.connect();
      connected = true;
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
      int status = connection.getResponseCode();
      if (status == 200 && webhook.format().equals(Optional.of(WebhookFormat.TEAMS))) {
        try (InputStream in = connection.getInputStream()) {
          Matcher error =
              TEAMS_ERROR.matcher(
                  new String(in.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8));
          status = error.find() ? Integer.parseInt(error.group(1)) : status;
        }
      }
      String seconds =
          status == 429 || status == 503 ? connection.getHeaderField("Retry-After") : null;
      return new Response(
          status,
          seconds != null && seconds.matches("\\d{1,9}(\\.\\d+)?")
              ? Duration.ofSeconds((long) Math.ceil(Double.parseDouble(seconds)))
              : Duration.ZERO);
    }
  }
}

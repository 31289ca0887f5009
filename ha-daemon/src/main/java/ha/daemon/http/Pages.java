package ha.daemon.http;

import ha.api.RequestError;
import ha.core.call.ApiReply;
import ha.model.message.Fix;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Serves the console's static files, which contain no cluster data. Thread-safe. */
final class Pages {
  private static final String ROOT = "/ha/console";

  /** The files of the distribution's package novnc. */
  private static final Pattern NOVNC = Pattern.compile("/novnc/(core|vendor)/.*\\.js");

  /** No segment may start with a dot, which prevents path traversal. */
  private static final Pattern PATH =
      Pattern.compile("(/[\\w-][\\w.-]*){1,8}\\.(?<type>[a-z0-9]+)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html;charset=utf-8",
          "css", "text/css;charset=utf-8",
          "js", "text/javascript;charset=utf-8",
          "mjs", "text/javascript;charset=utf-8",
          "txt", "text/plain;charset=utf-8",
          "json", "application/json",
          "svg", "image/svg+xml",
          "png", "image/png",
          "ico", "image/x-icon",
          "woff2", "font/woff2");

  private final Map<String, Served> found = new ConcurrentHashMap<>();

  private record Served(String type, ByteBuffer content, String tag) {}

  void serve(Request request, Response response, Callback callback) {
    String path = Request.getPathInContext(request);
    boolean reads =
        HttpMethod.GET.is(request.getMethod()) || HttpMethod.HEAD.is(request.getMethod());
    Served file = reads ? find(path.equals("/") ? "/index.html" : path) : null;
    if (file == null) {
      ApiHttpHandler.send(
          ApiReply.failed(
              RequestError.NO_SUCH_ENDPOINT, "no such page", Fix.advice("open the start page, /")),
          response,
          callback);
      return;
    }
    // Always revalidate, so that an upgrade takes effect immediately.
    response
        .getHeaders()
        .put(HttpHeader.CACHE_CONTROL, "no-cache")
        .put(HttpHeader.ETAG, file.tag());
    if (file.tag().equals(request.getHeaders().get(HttpHeader.IF_NONE_MATCH))) {
      response.setStatus(HttpStatus.NOT_MODIFIED_304);
      callback.succeeded();
      return;
    }
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, file.type());
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, file.content().remaining());
    response.write(true, file.content().slice(), callback);
  }

  /** A package's files are not kept in memory, because an update can replace them. */
  private @Nullable Served find(String path) {
    return NOVNC.matcher(path).matches() ? read(path) : found.computeIfAbsent(path, Pages::read);
  }

  private static @Nullable InputStream open(String path) throws IOException {
    if (!NOVNC.matcher(path).matches()) {
      return Pages.class.getResourceAsStream(ROOT + path);
    }
    Path file = Path.of("/usr/share" + path);
    return Files.isRegularFile(file) ? Files.newInputStream(file) : null;
  }

  private static @Nullable Served read(String path) {
    Matcher parts = PATH.matcher(path);
    String type = parts.matches() ? TYPES.get(parts.group("type")) : null;
    if (type == null) {
      return null;
    }
    try (InputStream in = open(path)) {
      if (in == null) {
        return null;
      }
      byte[] content = in.readAllBytes();
      CRC32C sum = new CRC32C();
      sum.update(content);
      return new Served(
          type, ByteBuffer.wrap(content), "\"" + content.length + "-" + sum.getValue() + "\"");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

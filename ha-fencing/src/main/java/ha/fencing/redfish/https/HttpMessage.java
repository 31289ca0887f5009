package ha.fencing.redfish.https;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * An HTTP/1.1 request or response (RFC 9112).
 *
 * @param headers in a message that was read, the names are lowercase
 */
public record HttpMessage(String startLine, Map<String, String> headers, String body) {
  /** The maximum size of a body in bytes. */
  public static final int MAX_BODY = 1 << 20;

  private static final int MAX_LINE = 8192;
  private static final int MAX_HEADERS = 100;
  private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] [1-5]\\d\\d( .*)?");

  /** The status code of a response. */
  public int status() {
    return Integer.parseInt(startLine.substring(9, 12));
  }

  /** The value of a header, or an empty string. */
  public String header(String lowercaseName) {
    return headers.getOrDefault(lowercaseName, "");
  }

  /** Writes the message with a single call, and announces that the connection ends after it. */
  public void writeTo(OutputStream out) throws IOException {
    StringBuilder text = new StringBuilder(startLine).append("\r\nConnection: close\r\n");
    headers.forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
    if (!body.isEmpty()) {
      text.append("Content-Type: application/json\r\n");
      if (!headers.containsKey("Transfer-Encoding")) {
        text.append("Content-Length: ").append(body.getBytes(UTF_8).length).append("\r\n");
      }
    }
    out.write(text.append("\r\n").append(body).toString().getBytes(UTF_8));
    out.flush();
  }

  /** Reads a request. */
  public static HttpMessage readRequest(InputStream in) throws IOException {
    return new HttpMessage(line(in), readHeaders(in), "").withBody(in, false);
  }

  /**
   * Reads the final response.
   *
   * @throws ProtocolException if it is malformed or too large
   */
  public static HttpMessage readResponse(InputStream in) throws IOException {
    while (true) {
      String start = line(in);
      require(STATUS_LINE.matcher(start).matches(), "the response is not HTTP");
      HttpMessage head = new HttpMessage(start, readHeaders(in), "");
      if (head.status() >= 200) {
        return head.status() == 204 ? head : head.withBody(in, true);
      }
    }
  }

  private static Map<String, String> readHeaders(InputStream in) throws IOException {
    Map<String, String> headers = new TreeMap<>();
    int count = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      require(++count <= MAX_HEADERS, "there are too many headers");
      String[] parts = line.split(":", 2);
      if (parts.length == 2) {
        headers.merge(
            parts[0].toLowerCase(Locale.ROOT),
            parts[1].strip(),
            (a, b) -> a.equals(b) ? a : a + ", " + b);
      }
    }
    return headers;
  }

  private HttpMessage withBody(InputStream in, boolean endsWithConnection) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    if (header("transfer-encoding").equalsIgnoreCase("chunked")) {
      while (copy(in, line(in).split(";", 2)[0], 16, content) > 0) {
        require(line(in).isEmpty(), "a chunk is longer than announced");
      }
    } else if (headers.containsKey("content-length")) {
      copy(in, header("content-length"), 10, content);
    } else if (endsWithConnection) {
      content.writeBytes(in.readNBytes(MAX_BODY + 1));
      requireSize(content.size());
    }
    return new HttpMessage(startLine, headers, content.toString(UTF_8));
  }

  private static int copy(InputStream in, String length, int radix, ByteArrayOutputStream to)
      throws IOException {
    int size;
    try {
      size = Integer.parseUnsignedInt(length.strip(), radix);
    } catch (NumberFormatException e) {
      throw new ProtocolException("a length is invalid");
    }
    requireSize(Integer.toUnsignedLong(size) + to.size());
    byte[] bytes = in.readNBytes(size);
    if (bytes.length < size) {
      throw new EOFException("the connection was closed");
    }
    to.writeBytes(bytes);
    return size;
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the connection was closed");
      }
      require(line.length() < MAX_LINE, "a line is too long");
      // Tokens and ETags are sent back, so they must not contain control characters.
      line.append(next < ' ' ? ' ' : (char) next);
    }
    return line.toString().stripTrailing();
  }

  private static void requireSize(long bytes) throws ProtocolException {
    require(bytes <= MAX_BODY, "the body is larger than 1 MiB");
  }

  private static void require(boolean condition, String problem) throws ProtocolException {
    if (!condition) {
      throw new ProtocolException(problem);
    }
  }

  /** Omits the headers and the body, which may contain a password. */
  @Override
  public String toString() {
    return startLine;
  }
}

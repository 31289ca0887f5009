package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.testing.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real mail server on loopback, which only queues its mail. Its certificate is for {@code
 * localhost}. It refuses the recipient {@code unknown}, the sender {@code forged}, and the subject
 * {@code spam}.
 */
public final class EximServer implements AutoCloseable {
  public static final Path PROGRAM = Path.of("/usr/sbin/exim4");
  public static final String USER = "ha@example.test";
  public static final String PASSWORD = "canary pässword-4711";

  /** A port and its behavior. */
  public enum Port {
    /** Requires STARTTLS and a login. */
    SUBMISSION,
    /** Requires a login, and starts with TLS. */
    IMPLICIT,
    /** Offers neither TLS nor a login. */
    RELAY,
    /** Offers STARTTLS, but no login. */
    TLS_RELAY,
    /** Has an expired certificate. */
    EXPIRED
  }

  private static final String CONFIGURATION =
      """
      primary_hostname = mail.example.test
      keep_environment =
      spool_directory = DIRECTORY/spool
      log_file_path = DIRECTORY/%slog
      pid_file_path = DIRECTORY/pid
      queue_only
      smtp_accept_max = 0
      local_interfaces = <; 127.0.0.1
      tls_on_connect_ports = P_IMPLICIT
      tls_advertise_hosts = ${if ={$received_port}{P_RELAY}{}{*}}
      tls_certificate = DIRECTORY/${if ={$received_port}{P_EXPIRED}{expired}{server}}.pem
      tls_privatekey = DIRECTORY/server.key
      NEEDS_LOGIN = ${if inlist{$received_port}{P_SUBMISSION:P_IMPLICIT}}
      auth_advertise_hosts = ${if and{{bool{NEEDS_LOGIN}}{def:tls_in_cipher}}{*}{}}
      acl_smtp_mail = sender
      acl_smtp_rcpt = recipient
      acl_smtp_data = data

      begin acl
      sender:
        deny senders = forged@example.test
             message = not your address
        deny condition = NEEDS_LOGIN
             !authenticated = *
             message = authentication required
        accept
      recipient:
        deny local_parts = unknown
             message = no such user
        accept
      data:
        deny condition = ${if eq{$h_subject:}{spam}}
             message = looks like spam
        accept

      begin routers
      remote:
        driver = redirect
        domains = !mail.example.test
        allow_fail
        data = :fail: Mailing to remote domains not supported
      local:
        driver = redirect
        data = :blackhole:

      begin authenticators
      plain:
        driver = plaintext
        public_name = PLAIN
        server_prompts = :
        server_condition = ${if eq{$auth2 $auth3}{${readfile{DIRECTORY/account}}}}
      """;

  private final Path directory;
  private final Map<Port, Integer> ports = new EnumMap<>(Port.class);
  private final Process process;

  /** Starts the server in an empty directory. */
  public EximServer(Path directory) throws IOException, InterruptedException {
    Needs.program(PROGRAM, "exim4-daemon-light");
    Needs.program(Path.of("/usr/bin/openssl"), "openssl");
    this.directory = directory;
    createCertificates();
    changePassword(PASSWORD);
    StringBuilder text = new StringBuilder("DIRECTORY = " + directory + "\n");
    List<ServerSocket> reserved = new ArrayList<>();
    for (Port port : Port.values()) {
      reserved.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      ports.put(port, reserved.getLast().getLocalPort());
      text.append("P_" + port + " = " + ports.get(port) + "\n");
    }
    text.append(
        "daemon_smtp_ports = "
            + String.join(" : ", ports.values().stream().map(String::valueOf).toList()));
    text.append("\nexim_user = " + Files.getAttribute(directory, "unix:uid"));
    text.append("\nexim_group = " + Files.getAttribute(directory, "unix:gid"));
    Files.writeString(configuration(), text + "\n" + CONFIGURATION);
    for (ServerSocket socket : reserved) {
      socket.close();
    }
    process = start(PROGRAM + " -C exim.conf -bdf");
    await().atMost(Duration.ofMinutes(1)).until(this::listens);
  }

  private void createCertificates() throws IOException, InterruptedException {
    String key = "openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";
    String sign = "openssl x509 -req -in server.csr -CA ca.pem -CAkey ca.key -extfile names";
    Files.writeString(directory.resolve("names"), "subjectAltName = DNS:localhost\n");
    for (String command :
        List.of(
            key + " -x509 -subj /CN=ca -keyout ca.key -out ca.pem",
            key + " -x509 -subj /CN=other -keyout other.key -out other.pem",
            key + " -subj /CN=localhost -keyout server.key -out server.csr",
            sign + " -set_serial 1 -days 2 -out server.pem",
            sign + " -set_serial 2 -days 0 -out expired.pem")) {
      assertThat(start(command).waitFor()).as(output()).isZero();
    }
  }

  private Process start(String command) throws IOException {
    return new ProcessBuilder(command.replace("exim.conf", configuration().toString()).split(" "))
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start();
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("output"));
  }

  private boolean listens() throws IOException {
    assertThat(process.isAlive()).as(output()).isTrue();
    try (Socket _ =
        new Socket(InetAddress.getLoopbackAddress(), ports.getOrDefault(Port.EXPIRED, 0))) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  public void changePassword(String password) throws IOException {
    Files.writeString(directory.resolve("account"), USER + " " + password);
  }

  public String address(Port port) {
    return "localhost:" + ports.get(port);
  }

  public Path ca() {
    return directory.resolve("ca.pem");
  }

  /** A CA that has not signed the server's certificate. */
  public Path otherCa() {
    return directory.resolve("other.pem");
  }

  Path configuration() {
    return directory.resolve("exim.conf");
  }

  /** The envelope, the headers and the body of the queued mail whose ID is in {@code answer}. */
  public String mail(String answer) throws IOException {
    String id = answer.replaceFirst("(?s).* id=([\\w-]+).*", "$1");
    Path input = directory.resolve("spool/input");
    return Files.readString(input.resolve(id + "-H"), StandardCharsets.UTF_8)
        + Files.readString(input.resolve(id + "-D"), StandardCharsets.UTF_8);
  }

  /** The number of queued mails. */
  public long count() throws IOException {
    Path input = Files.createDirectories(directory.resolve("spool/input"));
    try (Stream<Path> files = Files.list(input)) {
      return files.filter(file -> file.toString().endsWith("-H")).count();
    }
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}

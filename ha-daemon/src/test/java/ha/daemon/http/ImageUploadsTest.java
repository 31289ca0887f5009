package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.vm.image.ImageFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads over a real connection. The main loop is simulated. */
final class ImageUploadsTest {

  private static final int BYTES = 3 << 20;

  private final Server server =
      new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  private final List<JobMessages.JobRequest> requests = new CopyOnWriteArrayList<>();
  private volatile Predicate<JobMessages.JobRequest> accepted = _ -> true;
  private volatile HttpCaller caller =
      new HttpCaller("root@alice", Optional.empty(), Optional.empty());
  @TempDir private Path directory;

  @AfterEach
  void stop() throws Exception {
    server.stop();
  }

  @Test
  void storesTheFileAndStartsItsJob() throws Exception {
    ImageFiles files = start(0);

    assertThat(upload("name=debian.iso", BYTES)).startsWith("HTTP/1.1 200");

    assertThat(requests).extracting(JobMessages.JobRequest::dryRun).containsExactly(true, false);
    VolumeRequest.UploadedFile file =
        ((VolumeRequest.AddImage) requests.getLast().request()).upload().orElseThrow();
    assertThat(file.bytes()).isEqualTo(BYTES);
    assertThat(files.incoming(file.id().orElseThrow())).hasSize(BYTES);
  }

  @Test
  void anInterruptedUploadLeavesNothingBehindAndFreesItsSlot() throws Exception {
    start(0);
    try (Socket first = begin("name=a.iso", BYTES);
        Socket second = begin("name=b.iso", BYTES)) {
      first.getOutputStream().write(new byte[1000]);
      second.getOutputStream().write(new byte[1000]);
      await().atMost(Duration.ofMinutes(1)).until(() -> sizes().equals(List.of(1000L, 1000L)));
      assertThat(upload("name=c.iso", 1)).contains("already receiving 2 uploads");
      first.shutdownOutput();
      assertThat(answer(first))
          .contains("image-upload-failed", "the connection was interrupted after");
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> sizes().isEmpty());
    assertThat(requests).allMatch(JobMessages.JobRequest::dryRun);
    assertThat(upload("name=c.iso", 1)).startsWith("HTTP/1.1 200");
  }

  @Test
  void aFullDiskLeavesNothingBehind() throws Exception {
    start(Long.MAX_VALUE);

    assertThat(upload("name=debian.iso", 1000)).contains("image-upload-failed", "not enough space");
    assertThat(sizes()).isEmpty();
  }

  @Test
  void aRefusalLeavesNothingBehind() throws Exception {
    start(0);
    accepted = JobMessages.JobRequest::dryRun;
    assertThat(upload("name=debian.iso", BYTES)).startsWith("HTTP/1.1 403");

    accepted = _ -> false;
    try (Socket withoutBody = begin("name=debian.iso", BYTES)) {
      assertThat(answer(withoutBody)).startsWith("HTTP/1.1 403");
    }
    assertThat(upload("file=debian.iso", 1)).contains("unknown query parameter 'file'");
    assertThat(sizes()).isEmpty();
  }

  @Test
  void aCallerWhoLosesTheRoleDuringTheUploadStartsNoJob() throws Exception {
    start(0);
    try (Socket socket = begin("name=a.iso", 1)) {
      await().atMost(Duration.ofMinutes(1)).until(() -> !sizes().isEmpty());
      caller = new HttpCaller("token:anna@alice", Optional.of(List.of()), Optional.empty());
      socket.getOutputStream().write(0);
      assertThat(answer(socket)).startsWith("HTTP/1.1 403");
    }
    assertThat(sizes()).isEmpty();
  }

  private ImageFiles start(long reservedBytes) throws Exception {
    ImageFiles files = new ImageFiles(directory, reservedBytes);
    ImageUploads uploads =
        new ImageUploads(
            new NodeName("alice"),
            this::loop,
            new ApiHttpHandler(this::loop, ApiHttpHandler.PATIENCE, Runnable::run),
            files);
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            uploads.take(
                request, () -> CompletableFuture.completedFuture(caller), response, callback);
            return true;
          }
        });
    server.start();
    return files;
  }

  private CompletableFuture<ApiReply> loop(ApiCall call) {
    JobMessages.JobRequest request = call.read(JobMessages.JobRequest.class);
    requests.add(request);
    return CompletableFuture.completedFuture(
        accepted.test(request) && call.groups().isEmpty()
            ? ApiReply.ok(new JobMessages.JobAnswer(Optional.empty(), "", List.of()))
            : ApiReply.failed(Kind.DENIED, RequestError.PERMISSION_DENIED, "you are not an admin"));
  }

  private String upload(String query, int bytes) throws IOException {
    try (Socket socket = begin(query, bytes)) {
      socket.getOutputStream().write(new byte[bytes]);
      return answer(socket);
    }
  }

  private Socket begin(String query, int bytes) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getURI().getPort());
    socket.setSoTimeout(60_000);
    String head =
        String.join(
            "\r\n",
            "POST /v1/images/upload?" + query + " HTTP/1.1",
            "Host: localhost",
            "Connection: close",
            "Content-Length: " + bytes,
            "\r\n");
    socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private static String answer(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private List<Long> sizes() {
    File[] files = directory.resolve(".incoming").toFile().listFiles();
    return files == null ? List.of() : Stream.of(files).map(File::length).toList();
  }
}

package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ConsoleRoute;
import ha.api.Endpoints;
import ha.api.OvaMessages.OvaInterface;
import ha.api.OvaMessages.OvaState;
import ha.api.OvaMessages.PlannedOva;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.VolumeRequest.CreateVm;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.jobs.PlanBuilder;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.json.Json;
import ha.vm.image.ImageFiles;
import ha.vm.image.ImportDirectories;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports over a real connection, with files that the real {@code tar} has packed. */
final class OvaImportsTest extends ConsoleScene {
  private static final String OPTIONS =
      """
      {"name": "shop", "target": {}, "hypervisor": "KVM", "newMacs": false, "setUpSsh": true, "start": true,
       "settings": {"networks.lan.bridge": "br0", "networks.lan2.bridge": "br1", "networks.lan2.vlan": "20"}}
      """;

  private final Server server =
      new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  private volatile List<Job> jobs = List.of();
  @TempDir private Path library;
  @TempDir private Path export;

  @BeforeEach
  void start() throws Exception {
    definitions = definitions("admin");
    var api = new ApiHttpHandler(this::answer, PATIENCE, Runnable::run);
    OvaImports imports = new OvaImports(backend, api, new ImageFiles(library, 0));
    var caller = new HttpCaller("daemon@alice", Optional.of(List.of("daemon")), Optional.empty());
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            imports.take(
                ConsoleRoute.find(request.getMethod(), Request.getPathInContext(request))
                    .orElseThrow(),
                request,
                CompletableFuture.completedFuture(caller),
                response,
                callback);
            return true;
          }
        });
    server.start();
    Files.copy(Path.of("../ha-vm/src/test/resources/ova/vmware.ovf"), export.resolve("shop.ovf"));
    Files.write(export.resolve("disk1.vmdk"), new byte[700]);
    Files.write(export.resolve("shop.nvram"), new byte[1]);
  }

  @AfterEach
  void stop() throws Exception {
    server.stop();
  }

  @Override
  CompletableFuture<ApiReply> answer(ApiCall call) {
    return CompletableFuture.completedFuture(
        ApiReply.ok(
            call.isTo(Endpoints.JOBS)
                ? new JobList(jobs)
                : new JobAnswer(Optional.empty(), "", List.of())));
  }

  @Test
  void theRequestHasTheHardwareOfTheFile() throws Exception {
    OvaState state = upload(pack("true"));

    assertThat(state.vm().orElseThrow().interfaces())
        .extracting(OvaInterface::network)
        .containsExactly("VM Network", "DMZ");
    CreateVm vm = plan(state);
    assertThat(List.of(vm.cpus(), vm.memoryBytes())).isEqualTo(List.of(4, 8L << 30));
    assertThat(Path.of(vm.image().orElseThrow().path()))
        .hasSameBinaryContentAs(export.resolve("vm.ova"));
    assertThat(vm.settings())
        .containsAllEntriesOf(
            Map.of(
                "firmware", "uefi",
                "disks.disk2.size", "200GiB",
                "networks.lan.mac", "00:50:56:8a:12:34",
                "networks.lan2.vlan", "20"));
    assertThat(plan(state, OPTIONS.replace("lan2.bridge", "lan2.mac")))
        .contains("lan2 has no bridge");
    assertThat(send("POST", "/v1/ova/upload?id=" + state.id(), "x")).contains("already has its");

    send("DELETE", "/v1/ova?id=" + state.id(), "");
    assertThat(stored()).isEmpty();
    assertThat(plan(state, OPTIONS)).contains("no-such-import");
  }

  @Test
  void aFileOnTheServerStaysAndItsUnpackedDiskIsDeleted() throws Exception {
    Path ova =
        pack(
            "gzip disk1.vmdk && mv disk1.vmdk.gz disk1.vmdk && sed -i s/ovf:size=.700.// shop.ovf");

    OvaState state = checked(open("{\"path\": \"" + ova + "\"}"));

    assertThat(Path.of(plan(state).image().orElseThrow().path())).hasSize(700).startsWith(library);
    send("DELETE", "/v1/ova?id=" + state.id(), "");
    assertThat(stored()).isEmpty();
    assertThat(ova).exists();
  }

  @Test
  void aDamagedFileIsRefusedAndDeleted() throws Exception {
    OvaState state = upload(pack("echo 'SHA256(disk1.vmdk)= " + "0".repeat(64) + "' >shop.mf"));

    assertThat(state.error().orElseThrow().message()).contains("differs from the manifest");
    assertThat(plan(state, OPTIONS)).contains("ova-invalid");
    assertThat(stored()).isEmpty();
  }

  @Test
  void badRequestsAreRefusedBeforeAnyUpload() {
    assertThat(send("POST", "/v1/ova", "{\"bytes\": " + (1L << 50) + "}"))
        .contains("not enough space");
    assertThat(send("POST", "/v1/ova", "{\"bytes\": 0}")).contains("the file is empty");
    assertThat(send("POST", "/v1/ova", "{\"path\": \"a.ova\"}")).contains("absolute path");
    assertThat(send("DELETE", "/v1/ova?id=..", "")).contains("no-such-import");
    assertThat(checked(open("{\"path\": \"" + export + "\"}")).error().orElseThrow().message())
        .contains("is not a file");
  }

  @Test
  void everyRouteNeedsAnAdmin() {
    definitions = definitions("operator");
    Browser browser = loggedIn();

    assertThat(Stream.of(ConsoleRoute.values()).filter(route -> route.path.startsWith("/v1/ova")))
        .hasSize(5)
        .allMatch(route -> {
          boolean hasBody = route == ConsoleRoute.OPEN_OVA || route == ConsoleRoute.PLAN_OVA;
          String target = route.path + (hasBody ? "" : "?id=a");
          return browser.send(route.method, target, "").statusCode() == 403;
        });
    assertThat(audit()).contains("REFUSED daemon 127.0.0.1 import an OVA");
  }

  @Test
  void aLargeUploadIsWrittenAsItArrivesAndDeletedIfItBreaks() throws Exception {
    String id = open("{\"bytes\": 1}").id();
    long announced = Math.min(5L << 30, Files.getFileStore(library).getUsableSpace() / 2);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getURI().getPort())) {
      String head =
          "POST /v1/ova/upload?id=%s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\nabc"
              .formatted(id, announced);
      socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
      await()
          .atMost(PATIENCE)
          .until(() -> stored().stream().anyMatch(one -> one.toFile().length() == 3));
    }

    await().atMost(PATIENCE).ignoreExceptions().until(() -> stored().isEmpty());
  }

  @Test
  void theFileStaysExactlyAsLongAsItsJobReadsIt() throws Exception {
    OvaState state = upload(pack("true"));
    CreateVm vm = plan(state);
    jobs = List.of(job(vm, JobState.RUNNING));

    send("DELETE", "/v1/ova?id=" + state.id(), "");
    deleteUnusedAfter(Duration.ofDays(1));
    assertThat(stored()).hasSize(1);

    jobs = List.of(job(vm, JobState.FAILED));
    deleteUnusedAfter(Duration.ZERO);
    assertThat(stored()).isEmpty();
  }

  @Test
  void anAbandonedFileIsDeletedAfterAnHour() throws Exception {
    OvaState state = upload(pack("true"));

    deleteUnusedAfter(Duration.ofMinutes(30));
    assertThat(stored()).hasSize(1);
    deleteUnusedAfter(Duration.ofMinutes(61));

    assertThat(stored()).isEmpty();
    assertThat(plan(state, OPTIONS)).contains("no-such-import");
  }

  private void deleteUnusedAfter(Duration time) throws IOException {
    new ImportDirectories(new ImageFiles(library, 0)).deleteUnused(jobs, Instant.now().plus(time));
  }

  private static Job job(CreateVm vm, JobState state) {
    var copy =
        new JobStep(JobAction.COPY_IMAGE, vm.name(), List.of(ALICE), Optional.empty(), vm.image());
    JobPlan plan = new PlanBuilder(vm.name()).add(copy).plan(JobPlan.JobKind.CREATE_VM, List.of());
    return new Job(
        1,
        plan,
        "root",
        Instant.EPOCH,
        Instant.EPOCH,
        state,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        JobResult.NONE);
  }

  private Path pack(String preparation) throws Exception {
    Process tar =
        new ProcessBuilder("sh", "-c", preparation + " && tar -cf vm.ova shop.* disk1.vmdk")
            .directory(export.toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    return export.resolve("vm.ova");
  }

  private OvaState open(String request) {
    return Json.read(send("POST", "/v1/ova", request), OvaState.class);
  }

  private OvaState upload(Path ova) throws IOException {
    OvaState opened = open("{\"bytes\": " + Files.size(ova) + "}");
    send("POST", "/v1/ova/upload?id=" + opened.id(), HttpRequest.BodyPublishers.ofFile(ova));
    return checked(opened);
  }

  private OvaState checked(OvaState opened) {
    return await()
        .atMost(PATIENCE)
        .until(
            () -> Json.read(send("GET", "/v1/ova?id=" + opened.id(), ""), OvaState.class),
            state -> state.vm().isPresent() || state.error().isPresent());
  }

  private CreateVm plan(OvaState state) {
    return (CreateVm) Json.read(plan(state, OPTIONS), PlannedOva.class).request();
  }

  private String plan(OvaState state, String options) {
    return send(
        "POST", "/v1/ova/plan", "{\"id\": \"%s\", \"options\": %s}".formatted(state.id(), options));
  }

  private String send(String method, String path, String body) {
    return send(method, path, HttpRequest.BodyPublishers.ofString(body));
  }

  private String send(String method, String path, HttpRequest.BodyPublisher body) {
    HttpRequest request =
        HttpRequest.newBuilder(server.getURI().resolve(path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(PATIENCE)
            .method(method, body)
            .build();
    return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
  }

  private List<Path> stored() throws IOException {
    try (Stream<Path> files = Files.walk(library)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}

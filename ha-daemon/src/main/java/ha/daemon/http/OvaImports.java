package ha.daemon.http;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ConsoleRoute;
import ha.api.Endpoints;
import ha.api.OvaMessages.OfOva;
import ha.api.OvaMessages.OpenOva;
import ha.api.OvaMessages.OvaState;
import ha.api.OvaMessages.PlanOva;
import ha.api.OvaMessages.PlannedOva;
import ha.api.QueryString;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.RequestLimits;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.setup.preflight.VmReadiness;
import ha.vm.InvalidVmException;
import ha.vm.OvaArchive;
import ha.vm.OvaFiles;
import ha.vm.OvaImport;
import ha.vm.OvaVm;
import ha.vm.image.ImageFiles;
import ha.vm.image.ImportDirectories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Receives and checks OVA files, and plans their VMs. It starts no job; the caller sends the
 * planned request to the API. The checks of a large file take longer than a request may, so the
 * caller polls for their result. Thread-safe.
 */
final class OvaImports {
  private static final int MAX_IMPORTS = 8;
  private static final int MAX_THREADS = 32;

  /** Reads of a large file, or of one on a NAS, must not occupy the listener's threads. */
  private static final Executor OWN_THREAD = Thread.ofPlatform().daemon().name("import")::start;

  /** A parsed descriptor can need much of the small heap. */
  private final Object parser = new Object();

  private final ListenerBackend backend;
  private final ApiHttpHandler api;
  private final ImportDirectories directories;
  private final Semaphore threads = new Semaphore(MAX_THREADS);
  private final Map<String, OpenImport> imports = new ConcurrentHashMap<>();

  private final Map<ConsoleRoute, ImportAction> actions =
      Map.of(
          ConsoleRoute.OPEN_OVA, (request, _) -> open(body(request, OpenOva.class)),
          ConsoleRoute.UPLOAD_OVA, (request, _) -> receive(named(request), request),
          ConsoleRoute.OVA_STATE, (request, _) -> named(request).state(),
          ConsoleRoute.PLAN_OVA, (request, who) -> plan(body(request, PlanOva.class), who),
          ConsoleRoute.CLOSE_OVA, (request, who) -> close(named(request), who));

  private interface ImportAction {
    Record answer(Request request, HttpCaller caller) throws Refusal, IOException;
  }

  /** One import. {@code check} runs when the file is complete. */
  private final class OpenImport {
    final String id = ImageFiles.fileId(UUID.randomUUID().toString());
    final FutureTask<Void> check = new FutureTask<>(() -> check(this), null);
    final AtomicBoolean awaitsUpload;
    final Path file;
    volatile @Nullable OvaImport checked;
    volatile @Nullable ApiError error;

    OpenImport(Optional<Path> path) {
      awaitsUpload = new AtomicBoolean(path.isEmpty());
      file = path.orElse(directories.of(id).resolve("upload.ova"));
    }

    OvaState state() {
      return new OvaState(
          id, Optional.ofNullable(checked).map(OvaImport::summary), Optional.ofNullable(error));
    }
  }

  OvaImports(ListenerBackend backend, ApiHttpHandler api, ImageFiles files) {
    this.backend = backend;
    this.api = api;
    this.directories = new ImportDirectories(files);
  }

  /** Reads the body only if the caller is an admin. */
  void take(
      ConsoleRoute route,
      Request request,
      CompletableFuture<HttpCaller> caller,
      Response response,
      Callback callback) {
    var _ =
        caller
            .thenCompose(who -> admit(route, request, who))
            .exceptionally(ApiHttpHandler::failed)
            .thenAccept(reply -> {
              if (reply.succeeded()) {
                ApiHttpHandler.send(reply, response, callback);
              } else {
                api.refuse(reply, request, response, callback);
              }
            });
  }

  private CompletableFuture<ApiReply> admit(ConsoleRoute route, Request request, HttpCaller who) {
    ApiCall call = who.call(Endpoints.STATUS);
    Optional<ApiError> denied = backend.adminRefusal(call);
    if (denied.isPresent() || route == ConsoleRoute.OPEN_OVA) {
      backend.audit().atTheDoor(call, "import an OVA", denied.map(ApiError::message));
    }
    if (denied.isPresent()) {
      return CompletableFuture.completedFuture(ApiReply.failed(denied.get()));
    } else if (!threads.tryAcquire()) {
      return CompletableFuture.failedFuture(busy());
    }
    return CompletableFuture.supplyAsync(() -> answer(route, request, who), OWN_THREAD)
        .whenComplete((_, _) -> threads.release());
  }

  private ApiReply answer(ConsoleRoute route, Request request, HttpCaller who) {
    try {
      return ApiReply.ok(Objects.requireNonNull(actions.get(route)).answer(request, who));
    } catch (Refusal e) {
      return ApiReply.failed(e.error());
    } catch (IllegalArgumentException e) {
      return ApiReply.malformed(e);
    } catch (IOException e) {
      return ApiReply.failed(
          VolumeError.IMAGE_UPLOAD_FAILED,
          "%s cannot store the file: %s".formatted(backend.node(), e.getMessage()),
          Fix.advice("fix the cause, or import the file from a share that the server mounts"));
    }
  }

  private static <T> T body(Request request, Class<T> type) {
    return RequestLimits.readFromClient(
        ApiHttpHandler.body(request, RequestLimits.USUAL_BYTES).join(), type);
  }

  private synchronized OvaState open(OpenOva request) throws Refusal, IOException {
    if (request.path().isPresent() == request.bytes().isPresent()
        || !request.path().stream().allMatch(path -> path.startsWith("/"))) {
      throw Refusal.invalid(
          "an import needs either an absolute path or an upload",
          "choose a file, or enter a path that starts with a slash");
    } else if (request.bytes().filter(bytes -> bytes <= 0).isPresent()) {
      throw Refusal.invalid("the file is empty", "choose another file");
    } else if (!backend.definitions().get().servers().contains(backend.node())) {
      throw Refusal.invalid(
          backend.node() + " is not a server, so it cannot import a VM",
          "open the console of a server");
    }
    imports.values().removeIf(old -> Files.notExists(directories.of(old.id)));
    if (imports.size() >= MAX_IMPORTS) {
      throw busy();
    }
    OpenImport opened = new OpenImport(request.path().map(Path::of));
    directories.create(opened.id, request.bytes().orElse(0L));
    imports.put(opened.id, opened);
    if (request.path().isPresent()) {
      OWN_THREAD.execute(opened.check);
    }
    return opened.state();
  }

  private Refusal busy() {
    return new Refusal(
        Kind.CONFLICT,
        RequestError.DAEMON_BUSY,
        backend.node() + " has too many open imports",
        Fix.advice("finish or cancel one; an abandoned import ends after an hour"));
  }

  private OpenImport named(Request request) throws Refusal, IOException {
    String query = Objects.requireNonNullElse(request.getHttpURI().getQuery(), "");
    return renewed(QueryString.read(query, OfOva.class).id());
  }

  private OpenImport renewed(String id) throws Refusal, IOException {
    OpenImport known = imports.get(id);
    if (known == null || !directories.renew(id, Instant.now())) {
      throw new Refusal(
          VolumeError.NO_SUCH_IMPORT,
          "this import has ended, or the daemon has restarted",
          Fix.advice("choose the file again"));
    }
    return known;
  }

  private OvaState receive(OpenImport open, Request request) throws Refusal, IOException {
    if (request.getLength() < 0) {
      throw new IllegalArgumentException("an upload needs the header Content-Length");
    } else if (!open.awaitsUpload.getAndSet(false)) {
      throw Refusal.invalid("this import already has its file", "start another import");
    }
    ImageFiles files = directories.files();
    try {
      try (ImageFiles.IncomingFile file = files.create(open.id, request.getLength())) {
        ImageUploads.copy(request, file);
        file.complete();
      }
      Files.move(files.incoming(open.id), open.file);
    } catch (IOException e) {
      files.discard(open.id);
      directories.delete(open.id);
      throw e;
    }
    OWN_THREAD.execute(open.check);
    return open.state();
  }

  private void check(OpenImport open) {
    ApiError error;
    try {
      open.checked = read(open);
      return;
    } catch (InvalidVmException e) {
      error =
          ApiError.of(
              VolumeError.OVA_INVALID,
              "the file cannot be imported, because " + e.getMessage(),
              Fix.advice(
                  "if it is damaged, export it again; pack an .ovf file and its disks with tar; for"
                      + " a single disk image, create a VM instead"));
    } catch (IOException | InterruptedException | RuntimeException e) {
      error =
          ApiError.of(
              VolumeError.VM_SOURCE_UNUSABLE,
              "the file cannot be read or unpacked on %s: %s"
                  .formatted(backend.node(), e.getMessage()),
              Fix.advice(
                  "check the path, and the free space of " + directories.files().directory()));
    }
    try {
      directories.deleteFiles(open.id);
    } catch (IOException _) {
      // The files are deleted with the directory, when the import is closed or abandoned.
    }
    open.error = error;
  }

  private OvaImport read(OpenImport open)
      throws IOException, InvalidVmException, InterruptedException {
    if (!Files.isRegularFile(open.file)) {
      throw new IOException(open.file + " is not a file");
    }
    try (FileChannel channel = FileChannel.open(open.file)) {
      OvaArchive archive = OvaArchive.open(channel);
      OvaVm vm;
      synchronized (parser) {
        vm = OvaVm.in(archive);
      }
      var _ = archive.verify();
      OvaFiles files = new OvaFiles(open.file, backend.node(), directories.of(open.id));
      files.unpack(archive, vm, _ -> {});
      return new OvaImport(vm, files, VmReadiness.isXenHost());
    }
  }

  private PlannedOva plan(PlanOva request, HttpCaller who) throws Refusal, IOException {
    OpenImport open = renewed(request.id());
    OvaImport checked = open.checked;
    if (checked == null) {
      throw Optional.ofNullable(open.error)
          .map(Refusal::new)
          .orElse(Refusal.invalid("the file has not been checked yet", "wait for the check"));
    }
    String dryRun = Json.text(new JobRequest(checked.probe(request.options()), true, ""));
    return checked.plan(
        request.options(),
        ask(who.call("POST", Endpoints.START_JOB.path(), "", dryRun), JobAnswer.class));
  }

  /** The caller may not know that its job has started. The files then stay until that job ends. */
  private OvaState close(OpenImport open, HttpCaller who) throws Refusal, IOException {
    if (open.checked == null
        || !OvaFiles.isInUse(
            directories.of(open.id), ask(who.call(Endpoints.JOBS), JobList.class).jobs())) {
      open.check.cancel(true);
      directories.delete(open.id);
    }
    imports.remove(open.id);
    return new OvaState(open.id, Optional.empty(), Optional.empty());
  }

  private <T> T ask(ApiCall call, Class<T> answer) throws Refusal {
    return backend
        .ask(call)
        .copy()
        .orTimeout(ApiHttpHandler.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join()
        .orThrow(answer);
  }
}

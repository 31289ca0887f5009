package ha.daemon.http;

import ha.api.ApiError.Kind;
import ha.api.Endpoints;
import ha.api.QueryString;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.api.job.ImageList;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.Sizes;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.vm.image.ImageFiles;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a file for the image library, and starts the job that adds it. The body is written to
 * disk as it arrives, on its own thread.
 */
final class ImageUploads {

  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final int MAX_UPLOADS = 2;

  private final NodeName node;
  private final Function<ApiCall, CompletableFuture<ApiReply>> loop;
  private final ApiHttpHandler api;
  private final ImageFiles files;
  private final Semaphore slots = new Semaphore(MAX_UPLOADS);

  /** {@code loop} checks the caller's role, and audits the call. */
  ImageUploads(
      NodeName node,
      Function<ApiCall, CompletableFuture<ApiReply>> loop,
      ApiHttpHandler api,
      ImageFiles files) {
    this.node = node;
    this.loop = loop;
    this.api = api;
    this.files = files;
  }

  /** Reads the body only after a dry run of the job has been accepted. */
  void take(
      Request request,
      Supplier<CompletableFuture<HttpCaller>> caller,
      Response response,
      Callback callback) {
    var _ =
        caller
            .get()
            .thenCompose(who ->
                start(request, who, Optional.empty())
                    .thenCompose(check ->
                        check.succeeded()
                            ? receiveOnOwnThread(request, () -> caller.get().join())
                            : CompletableFuture.completedFuture(check)))
            .exceptionally(ApiHttpHandler::failed)
            .thenAccept(reply -> {
              if (reply.succeeded()) {
                ApiHttpHandler.send(reply, response, callback);
              } else {
                api.refuse(reply, request, response, callback);
              }
            });
  }

  /** Without a file ID, this is a dry run. */
  private CompletableFuture<ApiReply> start(
      Request request, HttpCaller caller, Optional<String> fileId) {
    ImageList.UploadQuery query;
    try {
      String raw = Objects.requireNonNullElse(request.getHttpURI().getQuery(), "");
      query = QueryString.read(raw, ImageList.UploadQuery.class);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(ApiReply.malformed(e));
    }
    if (request.getLength() < 0) {
      return CompletableFuture.failedFuture(
          new IOException("an upload needs the header Content-Length"));
    }
    VolumeRequest add =
        new VolumeRequest.AddImage(
            query.name(),
            node,
            Optional.empty(),
            Optional.of(new VolumeRequest.UploadedFile(fileId, request.getLength())),
            query.sha256(),
            true);
    String body = Json.text(new JobMessages.JobRequest(add, fileId.isEmpty(), ""));
    return loop.apply(caller.call("POST", Endpoints.START_JOB.path(), "", body))
        .copy()
        .orTimeout(ApiHttpHandler.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  private CompletableFuture<ApiReply> receiveOnOwnThread(
      Request request, Supplier<HttpCaller> caller) {
    if (!slots.tryAcquire()) {
      return CompletableFuture.completedFuture(
          ApiReply.failed(
              Kind.CONFLICT,
              RequestError.DAEMON_BUSY,
              node + " is already receiving " + MAX_UPLOADS + " uploads",
              Fix.advice("wait until one of them has finished")));
    }
    return CompletableFuture.supplyAsync(
            () -> receive(request, caller), Thread.ofPlatform().daemon().name("upload")::start)
        .whenComplete((_, _) -> slots.release());
  }

  private ApiReply receive(Request request, Supplier<HttpCaller> caller) {
    String fileId = ImageFiles.fileId(UUID.randomUUID().toString());
    try {
      try (ImageFiles.IncomingFile file = files.create(fileId, request.getLength())) {
        copy(request, file);
        file.complete();
      }
      // The token may have been revoked in the meantime.
      ApiReply reply =
          start(request, caller.get(), Optional.of(fileId))
              .exceptionally(ApiHttpHandler::failed)
              .join();
      if (!reply.succeeded()) {
        files.discard(fileId);
      }
      return reply;
    } catch (IOException e) {
      LOG.warn("an upload by {} failed: {}", caller.get().author(), e.getMessage());
      return ApiReply.failed(
          VolumeError.IMAGE_UPLOAD_FAILED,
          "the upload to %s failed, and nothing was stored: %s".formatted(node, e.getMessage()),
          Fix.advice("fix the cause, and upload the file again"));
    }
  }

  /** Jetty fails a body that differs from its announced length, or is idle for too long. */
  static void copy(Request request, ImageFiles.IncomingFile file) throws IOException {
    while (true) {
      Content.Chunk chunk = request.read();
      if (chunk == null) {
        try (Blocker.Runnable arrived = Blocker.runnable()) {
          request.demand(arrived);
          arrived.block();
        }
      } else if (Content.Chunk.isFailure(chunk)) {
        throw new IOException(
            "the connection was interrupted after %s of %s"
                .formatted(Sizes.rounded(file.written()), Sizes.rounded(request.getLength())),
            chunk.getFailure());
      } else {
        try {
          file.write(chunk.getByteBuffer());
        } finally {
          chunk.release();
        }
        if (chunk.isLast()) {
          return;
        }
      }
    }
  }
}

package ha.api;

import static ha.api.ConsoleRoute.RouteBody.BYTES;
import static ha.api.ConsoleRoute.RouteBody.EVENT_STREAM;
import static ha.api.ConsoleRoute.RouteBody.NOTHING;
import static ha.api.ConsoleRoute.RouteBody.json;
import static ha.model.definition.AccessRole.ADMIN;
import static ha.model.definition.AccessRole.VIEWER;

import ha.api.job.ImageList;
import ha.api.job.JobMessages;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The routes that exist only on the web console's port. They are not {@link Endpoints}, because
 * they manage the session or carry a stream.
 */
@SuppressWarnings("ImmutableEnumChecker") // RouteBody is immutable, but has no annotation for that.
public enum ConsoleRoute {
  LOG_IN(
      "POST",
      "/v1/session",
      VIEWER,
      Queries.All.class,
      json(ConsoleLogin.class),
      json(ConsoleSession.class),
      "log in with a token or a login link, and set the session cookie"),
  SESSION(
      "GET",
      "/v1/session",
      VIEWER,
      Queries.All.class,
      NOTHING,
      json(ConsoleSession.class),
      "the caller's name and role"),
  LOG_OUT(
      "DELETE",
      "/v1/session",
      VIEWER,
      Queries.All.class,
      NOTHING,
      json(Here.class),
      "end the session"),
  EVENTS(
      "GET",
      "/v1/events",
      VIEWER,
      Queries.All.class,
      NOTHING,
      EVENT_STREAM,
      "the cluster's status after each change"),
  UPLOAD_IMAGE(
      "POST",
      "/v1/images/upload",
      ADMIN,
      ImageList.UploadQuery.class,
      BYTES,
      json(JobMessages.JobAnswer.class),
      "upload a file, and start the job that adds it to the image library"),
  OPEN_OVA(
      "POST",
      "/v1/ova",
      ADMIN,
      Queries.All.class,
      json(OvaMessages.OpenOva.class),
      json(OvaMessages.OvaState.class),
      "start the import of an OVA file"),
  UPLOAD_OVA(
      "POST",
      "/v1/ova/upload",
      ADMIN,
      OvaMessages.OfOva.class,
      BYTES,
      json(OvaMessages.OvaState.class),
      "upload the file of an import"),
  OVA_STATE(
      "GET",
      "/v1/ova",
      ADMIN,
      OvaMessages.OfOva.class,
      NOTHING,
      json(OvaMessages.OvaState.class),
      "the VM in the file of an import, after the file has been checked"),
  PLAN_OVA(
      "POST",
      "/v1/ova/plan",
      ADMIN,
      Queries.All.class,
      json(OvaMessages.PlanOva.class),
      json(OvaMessages.PlannedOva.class),
      "the request that creates the VM of an import"),
  CLOSE_OVA(
      "DELETE",
      "/v1/ova",
      ADMIN,
      OvaMessages.OfOva.class,
      NOTHING,
      json(OvaMessages.OvaState.class),
      "cancel an import, and delete its uploaded file"),
  SCREEN(
      "POST",
      "/v1/vms/screen",
      ADMIN,
      GuestQuery.class,
      NOTHING,
      EVENT_STREAM,
      "connect to the VNC server of a VM"),
  SCREEN_INPUT(
      "POST",
      "/v1/vms/screen/input",
      ADMIN,
      StreamQuery.class,
      BYTES,
      json(InputAccepted.class),
      "send input to a screen that the caller has opened"),
  SERIAL(
      "POST",
      "/v1/vms/serial",
      ADMIN,
      GuestQuery.class,
      NOTHING,
      EVENT_STREAM,
      "connect to the serial console of a VM"),
  SERIAL_INPUT(
      "POST",
      "/v1/vms/serial/input",
      ADMIN,
      StreamQuery.class,
      BYTES,
      json(InputAccepted.class),
      "send input to a serial console that the caller has opened");

  /**
   * The body of a request or response.
   *
   * @param mediaType empty if there is no body
   * @param record the type of a JSON body
   */
  public record RouteBody(String mediaType, Optional<Class<?>> record) {
    public static final RouteBody NOTHING = new RouteBody("", Optional.empty());
    static final RouteBody BYTES = new RouteBody("application/octet-stream", Optional.empty());
    static final RouteBody EVENT_STREAM = new RouteBody("text/event-stream", Optional.empty());

    public static RouteBody json(Class<?> record) {
      return new RouteBody("application/json", Optional.of(record));
    }
  }

  /** Names a VM. */
  public record GuestQuery(ResourceId vm) {}

  /** Names a stream by the ID in its first event. */
  public record StreamQuery(String id) {}

  /** The number of bytes that a stream has accepted. The caller sends the rest again. */
  public record InputAccepted(int accepted) {}

  public final String method;
  public final String path;

  /** For the documentation only. The route's handler checks the role. */
  final AccessRole role;

  final Class<? extends Record> query;
  final RouteBody request;
  final RouteBody answer;
  final String purpose;

  ConsoleRoute(
      String method,
      String path,
      AccessRole role,
      Class<? extends Record> query,
      RouteBody request,
      RouteBody answer,
      String purpose) {
    this.method = method;
    this.path = path;
    this.role = role;
    this.query = query;
    this.request = request;
    this.answer = answer;
    this.purpose = purpose;
  }

  /**
   * Checks a raw query string.
   *
   * @throws IllegalArgumentException as {@link QueryString#read} does
   */
  public void checkQuery(String raw) {
    var _ = QueryString.read(raw, query);
  }

  /** The route of a request line. */
  public static Optional<ConsoleRoute> find(String method, String path) {
    return Stream.of(values())
        .filter(route -> route.method.equals(method) && route.path.equals(path))
        .findFirst();
  }
}

package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyRequest;
import ha.api.AuditEntry;
import ha.api.AuditPage;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePasswordChange;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the audit records of calls. */
final class AuditTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final ApiReply DONE = new ApiReply(200, "{}");
  private static final ApiReply DENIED =
      ApiReply.failed(
          new ApiError(ApiError.Kind.DENIED, "not you", "", "", Optional.empty(), List.of()));
  private static final HttpCaller ANNA =
      new HttpCaller("anna(root)@alice", Optional.empty(), Optional.of("192.0.2.1"));

  @TempDir Path directory;
  private Audit audit;

  @BeforeEach
  void open() {
    audit = new Audit(directory, ALICE, _ -> Optional.of(AccessRole.ADMIN), InstantSource.system());
  }

  @AfterEach
  void close() {
    audit.close();
  }

  private void call(HttpCaller who, Endpoint<?, ?> endpoint, Record body, ApiReply reply) {
    ApiCall call = who.call(endpoint.method().name(), endpoint.path(), "", Json.text(body));
    assertThat(audit.watched(call, _ -> CompletableFuture.completedFuture(reply)).join())
        .isEqualTo(reply);
  }

  private static OrderRequest standby(String reason) {
    return new OrderRequest(new Order.StandbyOrder(ALICE, true, Optional.empty(), reason));
  }

  private List<AuditEntry> entries() {
    ApiCall call = ANNA.call("GET", Endpoints.AUDIT.path(), "node=alice&limit=1000", "");
    return Json.read(audit.answer(call).join().body(), AuditPage.class).entries();
  }

  @Test
  void recordsUserAddressRoleAndReasonAcrossARestart() throws IOException {
    call(ANNA, Endpoints.ORDER, standby("new\nmemory"), DONE);
    Instant at = entries().getFirst().at();
    close();
    Files.writeString(directory.resolve("changes"), "\n{\"at\":\"torn", StandardOpenOption.APPEND);
    open();
    call(ANNA, Endpoints.ORDER, standby("again"), DONE);

    assertThat(entries())
        .hasSize(2)
        .startsWith(
            new AuditEntry(
                at,
                ALICE,
                "anna(root)",
                Optional.of("192.0.2.1"),
                Optional.of(AccessRole.ADMIN),
                "StandbyOrder node=alice on=true",
                "new memory",
                AuditEntry.Result.ALLOWED,
                ""));
    assertThat(Files.getPosixFilePermissions(directory.resolve("changes")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void queriesAreRecordedOnlyIfRefused() {
    call(ANNA, Endpoints.STATUS, new Queries.All(), DONE);
    call(ANNA, Endpoints.PREVIEW, standby(""), DONE);
    call(ANNA, Endpoints.CONFIG, new Queries.All(), DENIED);
    call(
        ANNA,
        Endpoints.ORDER,
        standby(""),
        ApiReply.failed(
            new ApiError(ApiError.Kind.NO_QUORUM, "alone", "", "", Optional.empty(), List.of())));

    assertThat(entries())
        .map(e -> e.result() + " " + e.what() + ": " + e.detail())
        .containsExactly(
            "REFUSED config: not you", "FAILED StandbyOrder node=alice on=true: alone");
  }

  @Test
  void refusedPreviewNamesItsOrder() {
    call(ANNA, Endpoints.PREVIEW, standby("new memory"), DENIED);

    assertThat(entries())
        .map(e -> e.what() + ": " + e.reason())
        .containsExactly("preview of StandbyOrder node=alice on=true: new memory");
  }

  @Test
  void unansweredRequestIsRecordedAsPossiblyExecuted() {
    CompletableFuture<ApiReply> never = new CompletableFuture<>();
    ApiCall call = ANNA.call("POST", Endpoints.ORDER.path(), "", Json.text(standby("")));

    audit.watched(call, _ -> never).cancel(false);

    assertThat(never).isCancelled();
    assertThat(entries())
        .map(AuditEntry::detail)
        .containsExactly("no response; the request may have been carried out");
  }

  @Test
  void recordsAnUnreadableRequest() {
    ApiCall call = ANNA.call("POST", Endpoints.APPLY.path(), "", "null");
    audit.watched(call, _ -> CompletableFuture.completedFuture(DENIED)).join();

    assertThat(entries()).map(AuditEntry::what).containsExactly("config/apply, unreadable");
  }

  @Test
  void holdsNoSecret() {
    record Secret(String password) {}
    ApplyRequest apply =
        new ApplyRequest("a.yaml", "password: CANARY", false, Optional.empty(), "");
    call(ANNA, Endpoints.APPLY, apply, DONE);
    call(ANNA, Endpoints.FENCE_PASSWORD, new Secret("CANARY"), DONE);
    call(ANNA, Endpoints.CONSOLE, new Queries.All(), ApiReply.ok(new Secret("CANARY")));

    assertThat(entries()).hasSize(3).asString().doesNotContain("CANARY");
  }

  @Test
  void floodIsSummarizedWithoutHidingOtherUsers() {
    HttpCaller eve = new HttpCaller("eve@alice", Optional.of(List.of()), Optional.empty());
    for (int i = 0; i < 500; i++) {
      call(eve, Endpoints.ORDER, standby("x".repeat(1000)), DENIED);
    }
    call(ANNA, Endpoints.CONFIG, new Queries.All(), DENIED);

    List<AuditEntry> entries = entries();
    assertThat(entries).hasSize(Audit.MAX_ATTEMPTS + 2).allMatch(e -> e.reason().length() < 400);
    assertThat(entries.get(Audit.MAX_ATTEMPTS).what()).startsWith("480 more, the last: Standby");
    assertThat(entries.getLast().user()).isEqualTo("anna(root)");
  }

  @Test
  void fullFileDropsOldEntries() throws IOException {
    call(ANNA, Endpoints.ORDER, standby(""), DONE);
    AuditEntry entry = entries().getFirst();
    AuditFile small = new AuditFile(directory.resolve("small"), 2L * Json.bytes(entry).length);
    for (int i = 0; i < 9; i++) {
      small.add(entry);
    }
    assertThat(small.entries()).hasSize(3);
  }

  @Test
  void aDryRunIsRecordedBecauseItRunsAgents() {
    call(ANNA, Endpoints.APPLY, new ApplyRequest("a.yaml", "", true, Optional.empty(), ""), DONE);

    assertThat(entries())
        .map(AuditEntry::what)
        .containsExactly("dry run of config/apply file=a.yaml");
    assertThat(directory.resolve("changes")).as("dry runs displace no changes").doesNotExist();
  }

  @Test
  void aDryRunOfAJobIsRecorded() {
    var request = new VolumeRequest.VerifyVolume(new ResourceId("web"));
    call(ANNA, Endpoints.START_JOB, new JobMessages.JobRequest(request, true, ""), DONE);

    assertThat(entries()).map(AuditEntry::what).containsExactly("dry run of VerifyVolume name=web");
  }

  @Test
  void aChangeOfASecretNamesItsObject() {
    var password = new FencePasswordChange(new DeviceId("bmc"), "CANARY", true, List.of(ALICE));
    call(ANNA, Endpoints.FENCE_PASSWORD, password, DONE);
    call(ANNA, Endpoints.RENEW_KEY, new KeyRenewal(List.of(ALICE)), DONE);
    call(ANNA, Endpoints.ACCEPT_KEY, new KeyAcceptance(ALICE, "AAAA"), DONE);

    assertThat(entries())
        .map(AuditEntry::what)
        .containsExactly(
            "fence-password device=bmc atDevice=true without=[alice]",
            "key/renew without=[alice]",
            "key/accept node=alice public-key=AAAA");
  }
}

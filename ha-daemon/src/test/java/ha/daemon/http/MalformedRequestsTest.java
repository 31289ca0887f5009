package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.TokenSecret;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ConsoleChange;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The listeners refuse a malformed request before the loop can forward it to a lenient leader. */
@Timeout(120)
final class MalformedRequestsTest extends ConsoleScene {
  private static final String REMOVAL =
      """
      {"request": {"type": "RemoveVm", "name": "db"}, "%s": true, "reason": "preview"}
      """;

  private final Queue<ApiCall> reachedTheLoop = new ConcurrentLinkedQueue<>();

  @Override
  CompletableFuture<ApiReply> answer(ApiCall call) {
    reachedTheLoop.add(call);
    return super.answer(call);
  }

  @Test
  void aMisspelledDryRunOnTheSocketRemovesNothing() {
    ApiCall typo =
        new ApiCall("POST", "/v1/jobs/start", "", REMOVAL.formatted("dry_run"), "root@alice");
    ApiCall right = typo.withBody(REMOVAL.formatted("dryRun"));

    assertThat(backend.ask(typo).join().read(ApiError.class).message())
        .isEqualTo("unknown field 'dry_run'; did you mean 'dryRun'?");
    assertThat(backend.ask(right).join().succeeded()).isTrue();
    assertThat(reachedTheLoop).containsExactly(right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POST   | /v1/jobs/cancel             | {"id": 1}                  | field 'force' is missing
          POST   | /v1/jobs/cancel?dryRun=true | {"id": 1, "force": true}   | unknown query parameter 'dryRun'
          POST   | /v1/node-alerts/test        | {"node": "alice"}          | parameter 'node' is missing
          GET    | /v1/status?node=bob         | ``                         | unknown query parameter 'node'
          GET    | /v1/jobs/details            | ``                         | parameter 'id' is missing
          GET    | /v1/jobs/details?id=1&id=2  | ``                         | 'id' is given twice
          GET    | /v1/config                  | {"revision": 1}            | unknown field 'revision'
          POST   | /v1/session                 | {"token": "", "remembr": true} | did you mean 'remember'?
          POST   | /v1/session?remember=true   | {"token": ""}              | unknown query parameter 'remember'
          DELETE | /v1/session?all=true        | ``                         | unknown query parameter 'all'
          POST   | /v1/ova                     | {"bytes": 1, "pat": "/a"}  | did you mean 'path'?
          POST   | /v1/vms/serial?vm=a&node=b  | ``                         | unknown query parameter 'node'
          POST   | /v1/images/upload?name=a&sha265=0 | x                    | did you mean 'sha256'?
          """)
  void isRefusedOnTheConsolesPort(String method, String path, String body, String message) {
    definitions = definitions("admin");

    assertRefused(loggedIn().send(method, path, body), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /v1/orders | "dryRun": true,            | unknown field 'dryRun'
          /v1/orders?dryRun=true | "acceptedDowntime": null, | unknown query parameter 'dryRun'
          """)
  void isRefusedForATokenThatIsLimitedToAVm(String path, String field, String message) {
    definitions =
        new YamlReader()
            .read(
                "test.yaml",
                """
                cluster: {name: test, fencing: false}
                nodes: {alice: {links: [127.0.0.1]}}
                resources: {web: {agent: xen, with: {config: /web.cfg}}}
                """)
            .definitions()
            .orElseThrow();
    Browser browser = browser();
    TokenSecret secret = TokenSecret.generate();
    List<ResourceId> vms = List.of(new ResourceId("web"));
    var token =
        new ApiToken(
            "t",
            AccessRole.VIEWER,
            secret.id(),
            secret.hash(),
            now,
            now.plus(PATIENCE),
            "root@alice",
            "",
            vms,
            new TreeMap<>());
    access =
        access.after(
            new LedgerEntry.ConsoleChanged(
                now, new ConsoleChange.AddToken(token), "root@alice", ""));
    Browser owner = new Browser(browser.link.resolve("#" + secret.text()));
    owner.logIn();
    String restart =
        "\"order\": {\"type\": \"RestartOrder\", \"resource\": \"web\", \"reason\": \"\"}";

    assertRefused(owner.send("POST", path, "{" + field + restart + "}"), message);
  }

  private void assertRefused(HttpResponse<String> answer, String message) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
    assertThat(Json.read(answer.body(), ApiError.class).message()).contains(message);
    assertThat(reachedTheLoop).isEmpty();
  }
}

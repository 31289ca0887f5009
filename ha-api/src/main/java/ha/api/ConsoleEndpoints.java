package ha.api;

import static ha.api.Endpoint.Method.GET;
import static ha.api.Endpoint.Method.POST;
import static ha.api.Endpoint.Reach.ANY_DOOR;
import static ha.api.Endpoint.Reach.SOCKET_ONLY;
import static ha.model.definition.AccessRole.ADMIN;
import static ha.model.definition.AccessRole.VIEWER;

import ha.api.ConsoleMessages.ConsoleSetting;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.NodeConsole;
import ha.api.ConsoleMessages.TokenCreation;
import ha.api.ConsoleMessages.TokenInfo;
import ha.api.ConsoleMessages.TokenList;
import ha.api.ConsoleMessages.TokenRevocation;
import java.util.List;

/** The endpoints for tokens and the web console. They are part of {@link Endpoints#ALL}. */
public final class ConsoleEndpoints {
  public static final Endpoint<ConsoleSwitch, ConsoleSetting> ENABLE_CONSOLE =
      new Endpoint<>(
          POST,
          "/v1/console/enable",
          ConsoleSwitch.class,
          ConsoleSetting.class,
          ADMIN,
          SOCKET_ONLY,
          "keep the web console open on all servers, or open it only on request");

  public static final Endpoint<Queries.OfNode, NodeConsole> NODE_CONSOLE =
      new Endpoint<>(
          GET,
          "/v1/node-console",
          Queries.OfNode.class,
          NodeConsole.class,
          VIEWER,
          ANY_DOOR,
          "the addresses and the certificate fingerprint of a node's web console");

  public static final Endpoint<Queries.All, TokenList> TOKENS =
      new Endpoint<>(
          GET,
          "/v1/tokens",
          Queries.All.class,
          TokenList.class,
          ADMIN,
          ANY_DOOR,
          "the tokens, without their secrets and hashes");

  /** Not available in the console, where a token could otherwise create its own successor. */
  public static final Endpoint<TokenCreation, TokenInfo> CREATE_TOKEN =
      new Endpoint<>(
          POST,
          "/v1/tokens/create",
          TokenCreation.class,
          TokenInfo.class,
          ADMIN,
          SOCKET_ONLY,
          "create a token from the hash of its secret");

  public static final Endpoint<TokenRevocation, TokenInfo> REVOKE_TOKEN =
      new Endpoint<>(
          POST,
          "/v1/tokens/revoke",
          TokenRevocation.class,
          TokenInfo.class,
          ADMIN,
          ANY_DOOR,
          "revoke a token, and end its sessions");

  public static final Endpoint<Queries.All, OpenApiDocument> OPENAPI =
      new Endpoint<>(
          GET,
          "/v1/openapi",
          Queries.All.class,
          OpenApiDocument.class,
          VIEWER,
          ANY_DOOR,
          "the OpenAPI description of this API");

  static final List<Endpoint<?, ?>> ALL =
      List.of(ENABLE_CONSOLE, NODE_CONSOLE, TOKENS, CREATE_TOKEN, REVOKE_TOKEN, OPENAPI);

  private ConsoleEndpoints() {}
}

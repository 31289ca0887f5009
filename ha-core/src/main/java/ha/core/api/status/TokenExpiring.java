package ha.core.api.status;

import ha.api.StatusProblem;
import ha.model.ledger.ApiToken;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Someone who logs in only during a failure would otherwise find the token expired. */
public record TokenExpiring(String token, Instant expires) implements ProblemKind {
  private static final Duration NOTICE = Duration.ofDays(7);

  /** A token with a shorter lifetime is meant to expire. */
  private static final Duration LONG_LIVED = Duration.ofDays(30);

  static List<StatusProblem> problems(List<ApiToken> tokens, Instant now) {
    return tokens.stream()
        .filter(token ->
            !token.hasExpired(now)
                && token.hasExpired(now.plus(NOTICE))
                && !token.hasExpired(token.created().plus(LONG_LIVED)))
        .map(token ->
            StatusProblem.of(Severity.WARNING, new TokenExpiring(token.name(), token.expires())))
        .toList();
  }

  @Override
  public Message message() {
    return Message.of("the token " + token + " expires at " + expires)
        .fixes(
            Fix.hactl("token", "revoke", token)
                .after("create its successor with 'hactl token create', and then run"));
  }
}

package ha.setup;

import ha.api.ApiError;
import ha.model.message.Fix;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.List;

/** Stops a setup. The steps that are already done are kept. */
public final class SetupFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient PreflightIssue issue;

  public SetupFailure(PreflightIssue issue) {
    super(issue.cause());
    this.issue = issue;
  }

  public SetupFailure(SetupCode code, String message, String remedy) {
    this(PreflightIssue.refuses(code, message, remedy));
  }

  public PreflightIssue issue() {
    return issue;
  }

  /** What to do; may be empty. */
  public String remedy() {
    return issue.remedy();
  }

  public ApiError error() {
    List<Fix> fixes = remedy().isEmpty() ? List.of() : List.of(Fix.advice(remedy()));
    return new ApiError(ApiError.Kind.REFUSED, issue.cause(), "", "", issue.code(), fixes);
  }
}

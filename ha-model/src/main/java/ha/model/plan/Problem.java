package ha.model.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Code;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A problem that the policy engine found. Its texts and fields are built only when they are read.
 *
 * @param nextAt the time of the next automatic attempt, if it is known (UTC)
 */
public record Problem(
    Severity severity,
    Optional<ResourceId> resource,
    Optional<NodeName> node,
    @JsonIgnore ProblemKind kind,
    Optional<Instant> nextAt) {
  public Problem(
      Severity severity, Optional<ResourceId> resource, Optional<NodeName> node, ProblemKind kind) {
    this(severity, resource, node, kind, Optional.empty());
  }

  @JsonProperty("code")
  public Code code() {
    return kind.code();
  }

  @JsonProperty("fields")
  public SortedMap<String, String> fields() {
    return kind.fields();
  }

  @JsonProperty("text")
  public String text() {
    return kind.text();
  }

  @JsonProperty("next")
  public String next() {
    return kind.message().next();
  }

  @JsonProperty("fixes")
  public List<Fix> fixes() {
    return kind.message().fixes();
  }

  /** The fixes as one text. */
  public String remedy() {
    return Fix.text(kind.message().fixes());
  }

  /** How serious a problem is. */
  public enum Severity {
    WARNING,
    ERROR
  }
}

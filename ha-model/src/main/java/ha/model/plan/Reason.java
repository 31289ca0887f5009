package ha.model.plan;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.Score;
import ha.model.definition.SourcePosition;
import java.util.Optional;

/**
 * Why something was decided, recorded at the moment of the decision.
 *
 * @param rule short stable name of the rule that applied, such as {@code location}, {@code
 *     colocation}, {@code stickiness}, {@code failures}, {@code standby}, {@code quorum}
 * @param meaning the typed content; JSON contains only its {@link #text()}
 * @param definition id of the definition that decided, if one did
 * @param position where that definition was written
 * @param score its contribution to a score, if any
 */
public record Reason(
    String rule,
    @JsonIgnore Meaning meaning,
    Optional<String> definition,
    SourcePosition position,
    Optional<Score> score) {
  /** A text-only reason. Every reason that is read from JSON has this form. */
  @JsonCreator
  public Reason(
      String rule,
      String text,
      Optional<String> definition,
      SourcePosition position,
      Optional<Score> score) {
    this(rule, new Meaning.Sentence(text), definition, position, score);
  }

  /** A reason without a definition behind it. */
  public static Reason of(String rule, String text) {
    return of(rule, new Meaning.Sentence(text));
  }

  /** A reason without a definition behind it. */
  public static Reason of(String rule, Meaning meaning) {
    return new Reason(rule, meaning, Optional.empty(), SourcePosition.NONE, Optional.empty());
  }

  /** Returns a copy with the responsible definition. */
  public Reason by(String id, SourcePosition written) {
    return new Reason(rule, meaning, Optional.of(id), written, score);
  }

  /** Returns a copy with a score contribution. */
  public Reason scoring(Score added) {
    return new Reason(rule, meaning, definition, position, Optional.of(added));
  }

  /** One human-readable sentence that names the objects involved. */
  @JsonProperty("text")
  public String text() {
    return meaning.text();
  }
}

package ha.cli.situation;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.cli.CommandFailure;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.ClosestName;
import ha.model.Phrases;
import ha.model.message.Code;
import ha.model.message.CodeCatalog;
import ha.model.message.CodeCatalog.Entry;
import ha.model.message.Fix;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** {@code hactl explain --code}: prints an entry of the code catalog. It needs no daemon. */
final class CodeLookup {
  private static final int MAX_SUGGESTIONS = 5;

  private CodeLookup() {}

  /**
   * The entry for a code, in any letter case.
   *
   * @throws CommandFailure with the nearest codes if there is none
   */
  static Entry find(String written) {
    String code = written.toLowerCase(Locale.ROOT).replace('_', '-');
    return CodeCatalog.find(new Code(code)).orElseThrow(() -> unknown(written, nearest(code)));
  }

  static void print(Entry entry, Page page) {
    page.add(Line.of(Tone.STRONG, entry.code().value()));
    entry.paragraphs().forEach(paragraph -> page.gap().add("  ", "  ", Line.of(paragraph)));
  }

  private static CommandFailure unknown(String written, List<String> nearest) {
    Fix fix =
        nearest.isEmpty()
            ? Fix.advice(
                "check the spelling; all codes are listed on the 'CODES' page of the manual")
            : Fix.hactl("explain", "--code", nearest.getFirst());
    String message = "there is no code '" + written + "'";
    return new CommandFailure(
        ApiError.of(Kind.NOT_FOUND, SimulationError.UNKNOWN_CODE, message, fix)
            .at("", nearest.isEmpty() ? "" : "a similar code: " + Phrases.list(nearest)));
  }

  /** The code with a similar spelling first, then those that contain the most of its words. */
  private static List<String> nearest(String code) {
    List<String> all = CodeCatalog.all().stream().map(entry -> entry.code().value()).toList();
    List<String> words = Stream.of(code.split("[-\\s]+")).filter(w -> w.length() > 2).toList();
    Stream<String> related =
        all.stream()
            .filter(known -> shared(known, words) > 0)
            .sorted(Comparator.comparingLong(known -> -shared(known, words)));
    return Stream.concat(ClosestName.to(code, all).stream(), related)
        .distinct()
        .limit(MAX_SUGGESTIONS)
        .toList();
  }

  private static long shared(String code, List<String> words) {
    return words.stream().filter(code::contains).count();
  }
}

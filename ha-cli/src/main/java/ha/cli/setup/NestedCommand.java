package ha.cli.setup;

import ha.cli.Context;
import ha.cli.Hactl;
import ha.cli.Surroundings;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Another command, shown and run as if it had been typed. */
final class NestedCommand {
  private NestedCommand() {}

  static int run(Context context, List<String> words) {
    return run(context, words, context.in(), context.surroundings());
  }

  /** Runs the command with {@code input} as its standard input. */
  static int run(Context context, List<String> words, String input) {
    Surroundings usual = context.surroundings();
    return run(
        context,
        words,
        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
        new Surroundings(
            false,
            usual.outputIsTerminal(),
            usual.width(),
            usual.height(),
            usual.zone(),
            usual.clock()));
  }

  private static int run(
      Context context, List<String> words, InputStream in, Surroundings surroundings) {
    context.print(context.page().gap().remark("$ hactl " + String.join(" ", words)));
    List<String> all = new ArrayList<>(List.of("--socket", context.socket().toString()));
    all.addAll(words);
    return Hactl.run(all, in, context.out(), context.err(), context.environment(), surroundings);
  }
}

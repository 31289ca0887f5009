package ha.specs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import tlc2.TLC;
import tlc2.output.EC;
import util.SimpleFilenameToStream;
import util.ToolIO;
import util.UniqueString;

/**
 * Runs TLC in this JVM, because a new JVM would take longer than most checks. Not thread-safe: TLC
 * keeps its state in static fields.
 */
final class Tlc {
  static final Path MODELS = Path.of("src/test/tla");
  private static final Path OUTPUT = Path.of("target/tlc");

  static {
    NoSockets.install();
  }

  private Tlc() {}

  enum Verdict {
    HOLDS,
    VIOLATED,
    ERROR
  }

  /**
   * @param log TLC's output, with the trace of a violation
   */
  record Result(Verdict verdict, Path log) {}

  static Result check(ModelConfig config) throws IOException {
    Path directory = OUTPUT.resolve(config.name().replaceAll("\\W+", "-")).toAbsolutePath();
    Files.createDirectories(directory);
    String model = config.model();
    Files.copy(
        MODELS.resolve(model + ".tla"),
        directory.resolve(model + ".tla"),
        StandardCopyOption.REPLACE_EXISTING);
    Files.writeString(directory.resolve(model + ".cfg"), config.text());
    Path log = directory.resolve("tlc.log");
    try (PrintStream out = new PrintStream(log.toFile(), UTF_8)) {
      ToolIO.out = out;
      ToolIO.err = out;
      return new Result(verdict(run(directory, model)), log);
    }
  }

  private static int run(Path directory, String model) {
    // Each name remembers its slot among the variables or definitions of the previous model.
    UniqueString.internTbl.toMap().values().forEach(name -> name.setLoc(-1));
    ToolIO.setUserDir(directory.toString());
    TLC tlc = new TLC();
    tlc.setResolver(new SimpleFilenameToStream());
    String states = directory.resolve("states").toString();
    String[] arguments = {
      "-workers", "1", "-fp", "0", "-fpmem", "0.02", "-difftrace", "-metadir", states, model
    };
    return tlc.handleParameters(arguments) ? tlc.process() : EC.GENERAL;
  }

  private static Verdict verdict(int code) {
    return switch (code) {
      case EC.NO_ERROR -> Verdict.HOLDS;
      case EC.TLC_INVARIANT_VIOLATED_BEHAVIOR, EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR ->
          Verdict.VIOLATED;
      default -> Verdict.ERROR;
    };
  }
}

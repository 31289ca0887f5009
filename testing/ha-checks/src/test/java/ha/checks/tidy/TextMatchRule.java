package ha.checks.tidy;

import ha.checks.Project;
import ha.checks.ProjectFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The product must not search its own messages, because that breaks when they are reworded. The
 * rule finds string searches on a message, and searches for a literal that contains English words.
 */
final class TextMatchRule implements Rule {
  private static final String MESSAGE =
      "(?:text|message|remedy|reason|detail|how|cause|wayOut|why)";
  private static final String SEARCH =
      "(?:contains|startsWith|endsWith|indexOf|matches|replaceFirst|replaceAll|split|matcher)";

  private static final Pattern ON_MESSAGE =
      Pattern.compile(
          "\\.%1$s\\(\\)\\s*\\.%2$s\\(|\\.%2$s\\(\\s*[\\w.()]*\\.%1$s\\(\\)|\\b(?!text)%1$s\\s*\\.%2$s\\("
              .formatted(MESSAGE, SEARCH));

  private static final Pattern FOR_WORDS =
      Pattern.compile(
          "\\.(?:contains|startsWith|endsWith|indexOf)\\([^()\"]*\"[^\"]*(?:[a-z] | [a-z])");

  private static final Pattern IN_CONSOLE =
      Pattern.compile(
          "\\.%1$s\\??\\.(?:includes|startsWith|endsWith|indexOf|match|matchAll|split|replace)\\(|\\.(?:test|exec)\\([\\w.]*\\.%1$s\\)"
              .formatted(MESSAGE));

  /** A class with this prefix reads text that a released version has stored or sends. */
  private static final Pattern LEGACY = Pattern.compile(".*/Legacy\\w+\\.java");

  /**
   * Files that may match on text, because they parse a file format or the output of other programs.
   */
  private static final Pattern FOREIGN =
      Pattern.compile(
          ".*/(O2cbKernel|CommandRunner|DrbdDriver|DiskHead|Umount|IpTool|ScriptChannel|LinkProbeSocket"
              + "|FailureOutput|Kind|WebhookReader|FileFormat|ReplicaComparison"
              + "|UpgradeMark|FenceCheckDetail|DiskCommands|MigrationSsh|Restic|ResticException)\\.java");

  @Override
  public Stream<Finding> check(Project project) {
    Stream<Finding> java =
        project
            .ending(".java")
            .filter(file -> file.path().contains("/src/main/"))
            .filter(file -> !LEGACY.matcher(file.path()).matches())
            .filter(file -> !FOREIGN.matcher(file.path()).matches())
            .flatMap(file -> Stream.concat(find(ON_MESSAGE, file), find(FOR_WORDS, file)));
    Stream<Finding> console =
        project
            .ending(".js")
            .filter(file -> file.path().contains("/src/main/"))
            .flatMap(file -> find(IN_CONSOLE, file));
    return Stream.concat(java, console).distinct();
  }

  private static Stream<Finding> find(Pattern pattern, ProjectFile file) {
    String text = file.text();
    return pattern
        .matcher(text)
        .results()
        .map(match -> (int) text.substring(0, match.start() + 1).lines().count())
        .map(line -> Finding.at(file, line, "matches on a message; use its code or a typed field"));
  }
}

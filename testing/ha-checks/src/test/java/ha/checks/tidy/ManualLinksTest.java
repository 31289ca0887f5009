package ha.checks.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import ha.checks.Project;
import java.nio.file.Files;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the references to and from the manual that {@link LinksRule} does not cover. */
class ManualLinksTest {
  private static final Project PROJECT = Project.thisOne();
  private static final Pattern PAGE = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");
  private static final Pattern SOURCE_LINK =
      Pattern.compile("]\\((\\.\\./)+(bin|lab|packaging|ha-[\\w-]+)/");

  /** The site omits these files, so a new page must be in a folder. */
  @Test
  void noPageIsOutsideTheFolders() {
    assertThat(PROJECT.ending(".md"))
        .noneMatch(file -> file.path().matches("docs/(?!README)[^/]+"));
  }

  /** The packages contain the manual, but not the sources or the labs. */
  @Test
  void userPagesLinkOnlyToPackagedFiles() {
    assertThat(
            PROJECT
                .ending(".md")
                .filter(file -> file.path().matches("docs/(?!development/)[^/]+/.+"))
                .flatMap(file -> file.lines().stream()))
        .isNotEmpty()
        .noneMatch(line -> SOURCE_LINK.matcher(line).find());
  }

  @Test
  void pagesThatMessagesAndCommentsNameExist() {
    assertThat(
            PROJECT.files().stream()
                .filter(file -> !file.path().contains("/src/test/resources/") && !file.isBinary())
                .flatMap(file -> file.lines().stream())
                .filter(line -> line.contains("docs/"))
                .flatMap(line -> PAGE.matcher(line).results().map(MatchResult::group))
                .distinct())
        .isNotEmpty()
        .allMatch(page -> Files.exists(PROJECT.root().resolve(page)));
  }
}

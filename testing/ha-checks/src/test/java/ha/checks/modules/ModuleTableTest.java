package ha.checks.modules;

import static ha.checks.modules.ProductClasses.BESIDE;
import static ha.checks.modules.ProductClasses.MAIN;
import static ha.checks.modules.ProductClasses.ROOT;
import static ha.checks.modules.ProductClasses.TABLE;
import static ha.checks.modules.ProductClasses.imported;
import static org.assertj.core.api.Assertions.assertThat;

import ha.checks.Project;
import ha.checks.ProjectFile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The product's classes follow the module table and the purity rules. */
class ModuleTableTest {
  private static final Modules MODULES = Modules.of(MAIN, ROOT, TABLE.keySet());

  private static final Pattern SLEEP = Pattern.compile("\\bsleep\\(|::sleep\\b");

  /** Modules without product classes, to which the table does not apply. */
  private static final List<String> OTHERS =
      List.of(
          "ha-picocli",
          "packaging",
          "testing/ha-benchmarks",
          "testing/ha-checks",
          "testing/ha-specs",
          "testing/ha-testing");

  @Test
  void importsAreAllowed() {
    assertThat(MODULES.forbiddenImports(TABLE)).isEmpty();
  }

  @Test
  void packageHasOneModule() {
    assertThat(MODULES.sharedPackages()).isEmpty();
  }

  @Test
  void typeNamesAreUnique() {
    assertThat(MODULES.sharedNames()).isEmpty();
  }

  @Test
  void onlyDriversBuildTheCommandsOfTheirTools() {
    // Advice for the user and the name of a package are not commands that the product runs.
    Pattern command =
        Pattern.compile(
            "(?<!Fix\\.run\\(|require\\()\"(virsh|xl|xenstore-\\w+|drbd(adm|setup|meta)|lvm(config)?|lvs|pvs|vgs)\",");
    assertThat(
            Project.at(ROOT)
                .ending(".java")
                .filter(file ->
                    file.path().contains("/src/main/") && command.matcher(file.text()).find())
                .map(ProjectFile::path))
        .isNotEmpty()
        .allMatch(path -> path.startsWith("ha-host/"));
  }

  @Test
  void productClassesAreLoaded() {
    assertThat(MODULES.all().map(c -> c.getName()))
        .contains("ha.model.NodeName")
        .hasSize(MAIN.size());
  }

  @Test
  void buildHasTheSameModules() {
    Matcher module =
        Pattern.compile("<module>([^<]*)</module>")
            .matcher(new ProjectFile(ROOT, "pom.xml").text());
    Set<String> built = new LinkedHashSet<>();
    while (module.find()) {
      built.add(module.group(1));
    }
    Set<String> known = new LinkedHashSet<>(TABLE.keySet());
    known.addAll(OTHERS);

    assertThat(built).containsExactlyInAnyOrderElementsOf(known);
  }

  @Test
  void decisionsArePure() {
    CodeRules.pure(CodeRules.PURE).check(MAIN);
  }

  @Test
  void decisionCodeUsesOnlyOrderedCollections() {
    CodeRules.ordered(CodeRules.PURE).check(MAIN);
  }

  @Test
  void nothingIsDeserialized() {
    CodeRules.noDeserialization().check(MAIN);
  }

  @Test
  void nothingSleeps() {
    CodeRules.noSleep(CodeRules.EDGES).check(MAIN);
    CodeRules.noSleep().check(imported("target/test-classes"));
    assertThat(Project.at(ROOT.resolve(BESIDE)).ending(".java").toList())
        .isNotEmpty()
        .noneMatch(file -> SLEEP.matcher(file.text()).find());
  }

  @Test
  void engineStagesDoNotModifyEarlierStages() {
    CodeRules.finishedBy("ha.policy.facts", "ha.policy.facts").check(MAIN);
    CodeRules.finishedBy("ha.policy.placement", "ha.policy.placement").check(MAIN);
    CodeRules.finishedBy("ha.policy.actions", "ha.policy.actions", "ha.policy.ordering")
        .check(MAIN);
  }

  @Test
  void packagesHaveNoCycles() {
    MODULES.classes().values().forEach(classes -> CodeRules.noCycles("ha").check(classes));
  }

  @Test
  void theJobEngineKnowsNoFeature() {
    Pattern feature =
        Pattern.compile("\\b(JobAction|JobKind|VolumeRequest)\\.[A-Z]|(?<!Job)Detail\\b");
    assertThat(Project.at(ROOT.resolve("ha-jobs/src/main")).ending(".java").toList())
        .isNotEmpty()
        .noneMatch(file -> feature.matcher(file.text()).find());
  }
}

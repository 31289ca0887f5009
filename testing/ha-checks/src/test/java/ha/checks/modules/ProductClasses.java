package ha.checks.modules;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import ha.checks.Project;
import ha.checks.ProjectFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** The compiled classes of the modules in the module table, imported once for all tests. */
public final class ProductClasses {
  static final Path ROOT = Project.thisOne().root();
  static final Map<String, Set<String>> TABLE =
      ModuleTable.read(new ProjectFile(ROOT, "docs/development/architecture.md").lines());

  /** Has only tests, which may be compiled while these checks run, so its sources are read. */
  static final String BESIDE = "testing/ha-e2e";

  public static final JavaClasses MAIN = imported("target/classes");

  private ProductClasses() {}

  static JavaClasses imported(String output) {
    return new ClassFileImporter()
        .importPaths(
            TABLE.keySet().stream()
                .filter(module -> !module.equals(BESIDE))
                .map(module -> ROOT.resolve(module).resolve(output))
                .filter(Files::isDirectory)
                .toList());
  }
}

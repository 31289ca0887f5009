package ha.checks.modules;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compiled classes by module.
 *
 * @param classes by module name
 */
record Modules(Map<String, JavaClasses> classes) {
  Modules {
    classes = Collections.unmodifiableMap(new TreeMap<>(classes));
  }

  /** Assigns the classes to the modules below {@code root} by their files. */
  static Modules of(JavaClasses all, Path root, Set<String> modules) {
    Map<String, JavaClasses> classes = new TreeMap<>();
    for (String module : modules) {
      Path directory = root.resolve(module).resolve("target/classes");
      if (Files.isDirectory(directory)) {
        classes.put(
            module, all.that(DescribedPredicate.describe(module, type -> isIn(directory, type))));
      }
    }
    return new Modules(classes);
  }

  private static boolean isIn(Path directory, JavaClass type) {
    return Path.of(type.getSource().orElseThrow().getUri()).startsWith(directory);
  }

  /** All classes of all modules. */
  Stream<JavaClass> all() {
    return classes.values().stream().flatMap(JavaClasses::stream);
  }

  /** The module dependencies that the table does not allow. */
  List<String> forbiddenImports(Map<String, Set<String>> allowed) {
    Map<String, String> moduleOf = new TreeMap<>();
    classes.forEach((module, its) -> its.forEach(c -> moduleOf.put(c.getName(), module)));
    Set<String> found = new TreeSet<>();
    classes.forEach((module, its) -> {
      for (JavaClass user : its) {
        for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
          JavaClass used = dependency.getTargetClass().getBaseComponentType();
          String other = moduleOf.getOrDefault(used.getName(), module);
          if (!other.equals(module) && !allowed.getOrDefault(module, Set.of()).contains(other)) {
            found.add(module + " may not use " + other + ": " + dependency.getDescription());
          }
        }
      }
    });
    return List.copyOf(found);
  }

  /** The packages that are split across modules. */
  List<String> sharedPackages() {
    Map<String, Set<String>> modulesOf = new TreeMap<>();
    classes.forEach((module, its) ->
        its.forEach(
            c -> modulesOf.computeIfAbsent(c.getPackageName(), _ -> new TreeSet<>()).add(module)));
    return modulesOf.entrySet().stream()
        .filter(e -> e.getValue().size() > 1)
        .map(e -> e.getKey() + " is in " + String.join(" and ", e.getValue()))
        .toList();
  }

  /** The types whose simple name is not unique, which would confuse readers. */
  List<String> sharedNames() {
    Map<String, Set<String>> typesOf = new TreeMap<>();
    all()
        .filter(JavaClass::isTopLevelClass)
        .filter(c -> !c.getSimpleName().equals("package-info"))
        .forEach(
            c -> typesOf.computeIfAbsent(c.getSimpleName(), _ -> new TreeSet<>()).add(c.getName()));
    return typesOf.values().stream()
        .filter(types -> types.size() > 1)
        .map(types -> String.join(" and ", types))
        .toList();
  }
}

package ha.checks.modules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.io.ObjectInputStream;
import java.util.Set;

/** Architecture rules for compiled classes. */
final class CodeRules {
  private CodeRules() {}

  /** Decision logic, which must be deterministic. */
  static final String[] PURE = {
    "ha.policy..",
    "ha.membership.agreement..",
    "ha.core..",
    "ha.setup.doctor..",
    "ha.jobs",
    "ha.model.definition..",
    "ha.model.detection..",
    "ha.model.history..",
    "ha.model.snapshot..",
    "ha.model.plan..",
    "ha.model.ledger.."
  };

  /** Code that may sleep. It runs at a terminal, or polls a process on its own virtual thread. */
  static final String[] EDGES = {
    "ha.demo..",
    "ha.cli..",
    "ha.agents.command..",
    "ha.agents.builtin..",
    "ha.agents.executor..",
    "ha.agents.process..",
    "ha.daemon.runtime..",
    "ha.fencing.agent..",
    "ha.fencing.disk..",
    "ha.fencing.ipmi..",
    "ha.fencing.redfish..",
    "ha.fencing.watchdog..",
    "ha.storage.host..",
    "ha.backup.restic..",
    "ha.backup.source..",
    "ha.vm.drill..",
    "ha.vm.reboot..",
    "ha.vm.host..",
    "ha.vm.image..",
    "ha.e2e.."
  };

  private static final Set<String> IN_MEMORY =
      Set.of(
          "Serializable",
          "IOException",
          "UncheckedIOException",
          "Reader",
          "StringReader",
          "Writer",
          "StringWriter",
          "PrintWriter",
          "InputStream",
          "ByteArrayInputStream",
          "OutputStream",
          "ByteArrayOutputStream");

  private static final Set<String> OF_THIS_PROCESS =
      Set.of(
          "java.lang.System.nanoTime",
          "java.lang.System.currentTimeMillis",
          "java.lang.System.getenv",
          "java.lang.System.getProperty",
          "java.lang.System.identityHashCode",
          "java.lang.Math.random",
          "java.util.UUID.randomUUID",
          "java.util.Collection.parallelStream");

  private static final Set<String> OUTSIDE_PACKAGES =
      Set.of(
          "java.nio.",
          "java.net",
          "java.util.concurrent.",
          "java.util.logging",
          "org.slf4j",
          "ch.qos.logback");

  // Their order of iteration differs from one JVM to the next.
  private static final Set<String> SALTED =
      Set.of(
          "java.util.Map.copyOf",
          "java.util.Set.copyOf",
          "java.util.Map.ofEntries",
          "java.util.stream.Collectors.toUnmodifiableMap",
          "java.util.stream.Collectors.toUnmodifiableSet");

  /** No threads, clocks, files, sockets, random numbers or logging in {@code packages}. */
  static ArchRule pure(String... packages) {
    return noClasses()
        .that()
        .resideInAnyPackage(packages)
        .should()
        .dependOnClassesThat(OUTSIDE_WORLD)
        .orShould()
        .accessTargetWhere(IMPURE)
        .as("pure code touches no thread, clock, file, socket, random number or log")
        .because("the simulator drives it in virtual time and each run must repeat")
        .allowEmptyShould(true);
  }

  /** No order of iteration in {@code packages} that changes from one run to the next. */
  static ArchRule ordered(String... packages) {
    return noClasses()
        .that()
        .resideInAnyPackage(packages)
        .should()
        .accessTargetWhere(names("copies into a collection of random order", SALTED))
        .as("pure code keeps its collections in an order")
        .because("plans are the same bytes on every JVM; take TreeMap or LinkedHashMap")
        .allowEmptyShould(true);
  }

  /** Forbids Java deserialization, which runs code that the sender chooses. */
  static ArchRule noDeserialization() {
    return noClasses()
        .should()
        .dependOnClassesThat()
        .areAssignableTo(ObjectInputStream.class)
        .because("whoever can send bytes would run code here")
        .allowEmptyShould(true);
  }

  /** Forbids sleeping, except in {@code edges}. */
  static ArchRule noSleep(String... edges) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(edges)
        .should()
        .accessTargetWhere(
            names("sleep", Set.of("java.lang.Thread.sleep", "java.util.concurrent.TimeUnit.sleep")))
        .because("timers and Awaitility end when the thing awaited has happened")
        .allowEmptyShould(true);
  }

  /** Only {@code writers} may set fields of the classes in {@code stage}. */
  static ArchRule finishedBy(String stage, String... writers) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(writers)
        .should()
        .setFieldWhere(
            describe(
                "belongs to " + stage,
                access -> access.getTarget().getOwner().getPackageName().equals(stage)))
        .because("a stage reads only what the former have finished")
        .allowEmptyShould(true);
  }

  /** Forbids dependency cycles between packages. */
  static ArchRule noCycles(String root) {
    return slices().matching(root + ".(**)").should().beFreeOfCycles().allowEmptyShould(true);
  }

  private static final DescribedPredicate<JavaClass> OUTSIDE_WORLD =
      describe("belong to the outside world", CodeRules::isOutside);

  private static final DescribedPredicate<JavaAccess<?>> IMPURE =
      describe(
          "asks this process, the clock or chance, or opens a file",
          access -> {
            AccessTarget target = access.getTarget();
            String owner = target.getOwner().getName();
            boolean clock = owner.startsWith("java.time.") && target.getName().equals("now");
            boolean unsaid =
                target instanceof AccessTarget.ConstructorCallTarget constructor
                    && Set.of("java.util.Random", "java.util.Date").contains(owner)
                    && constructor.getRawParameterTypes().isEmpty();
            boolean shuffle =
                target instanceof AccessTarget.MethodCallTarget method
                    && method.getFullName().equals("java.util.Collections.shuffle(java.util.List)");
            boolean file =
                target.getFullName().startsWith("java.io.PrintWriter.<init>(java.lang.String");
            return clock || unsaid || shuffle || file || isNamed(OF_THIS_PROCESS, target);
          });

  private static boolean isOutside(JavaClass type) {
    JavaClass element = type.getBaseComponentType();
    String name = element.getName();
    return switch (element.getPackageName()) {
      case "java.io" -> !IN_MEMORY.contains(element.getSimpleName());
      case "java.lang" ->
          Set.of("Thread", "ThreadLocal", "Process", "ProcessBuilder", "Runtime", "System$Logger")
              .contains(name.replaceFirst("^java\\.lang\\.", ""));
      case "java.util" -> name.equals("java.util.Timer");
      case "java.time" -> name.equals("java.time.Clock");
      case "java.security" -> name.equals("java.security.SecureRandom");
      case "java.util.concurrent" -> !name.equals("java.util.concurrent.TimeUnit");
      case "java.nio", "java.nio.charset" -> false;
      case String other -> OUTSIDE_PACKAGES.stream().anyMatch(other::startsWith);
    };
  }

  private static DescribedPredicate<JavaAccess<?>> names(String description, Set<String> names) {
    return describe(description, access -> isNamed(names, access.getTarget()));
  }

  private static boolean isNamed(Set<String> names, AccessTarget target) {
    return names.contains(target.getOwner().getName() + "." + target.getName());
  }
}

package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launch flags of hactl and had, mostly with a fake Java that creates startup caches. */
class LaunchScriptTest {
  private static final String TWO_STARTS =
      """
      set -eu
      home=$1 java_home=$2 java_release= jvm_flags=
      . ../bin/lib/launch.sh
      set_class_path
      set_cache test Main
      wait
      printf '%s' "$3" >"$home/lib/fingerprint"
      set_cache test Main
      wait
      rm -rf "${sc_cache:?}" "$sc_cache.for"
      printf '%s\\n' $cache_flag
      """;

  @TempDir private Path directory;

  private Path home(String place) throws IOException {
    Path home = directory.resolve(place);
    Files.createDirectories(home.resolve("lib"));
    Files.writeString(home.resolve("lib/a.jar"), "");
    Files.writeString(home.resolve("lib/fingerprint"), "one\n");
    Path java = Files.createDirectories(directory.resolve("java/bin")).resolve("java");
    Files.writeString(
        java,
        """
        #!/bin/sh
        while [ -e %s ]; do sleep 0.1; done
        for word; do
          case $word in -XX:AOTCacheOutput=*) echo cache >"${word#*=}" ;; esac
        done
        """
            .formatted(directory.resolve("slow")));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    return home;
  }

  private ProcessBuilder shell(String script, Path home, String jars) {
    ProcessBuilder builder =
        new ProcessBuilder(
            "/bin/sh", "-c", script, "sh", home.toString(), directory + "/java", jars);
    builder.environment().remove("HA_CACHE");
    builder.environment().put("XDG_CACHE_HOME", directory.toString());
    return builder.redirectErrorStream(true);
  }

  /** The flags of the second start. The first start built a cache for the JARs "one". */
  private List<String> flags(String place, String jars) throws IOException, InterruptedException {
    Path said = directory.resolve("said");
    Process process = shell(TWO_STARTS, home(place), jars).redirectOutput(said.toFile()).start();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(process.exitValue()).as(Files.readString(said)).isZero();
    return Files.readAllLines(said).stream().filter(line -> !line.isEmpty()).toList();
  }

  @Test
  void secondStartUsesTheCacheOfTheFirst() throws Exception {
    assertThat(flags("ha", "one")).first().asString().startsWith("-XX:AOTCache=/");
  }

  /**
   * The JVM would run the old classes: it sees that a jar changed by its size and time only, and
   * both can stay the same.
   */
  @Test
  void cacheOfOtherJarsIsNotUsed() throws Exception {
    assertThat(flags("ha", "two")).isEmpty();
  }

  /** Any other word would be taken for the program to run. */
  @Test
  void placeWithASpaceLeavesNothingButFlags() throws Exception {
    assertThat(flags("my ha", "one")).allMatch(word -> word.startsWith("-X"));
  }

  /** A warning, for example on a host without huge pages, would corrupt JSON and YAML output. */
  @Test
  void theJvmPrintsNoWarningToTheOutputOfHactl() throws Exception {
    Path errors = directory.resolve("errors");
    ProcessBuilder builder =
        shell("cp -r ../bin \"$1\" && exec sh \"$1/bin/hactl\" import", home("ha"), "")
            .redirectErrorStream(false)
            .redirectError(errors.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("HA_CACHE", "off");
    builder.environment().put("HACTL_OPTS", "-Xmx768m -Xmn900m"); // This causes a warning.
    Process process = builder.start();

    assertThat(process.inputReader().lines()).isEmpty();
    process.waitFor();
    // The real JVM has started, and has not found the program in the empty JAR.
    assertThat(errors).content().contains("ClassNotFoundException: ha.cli.Hactl");
  }

  /** Otherwise, the first "hactl status | less" would hang until the cache is built. */
  @Test
  void outputEndsWhileTheCacheIsStillMade() throws Exception {
    Path slow = Files.createFile(directory.resolve("slow"));
    String start = TWO_STARTS.substring(0, TWO_STARTS.indexOf("wait"));
    String rest = "echo started; exec >/dev/null 2>&1; wait";
    Process process = shell(start + rest, home("ha"), "one").start();
    try {
      CompletableFuture<List<String>> said =
          CompletableFuture.supplyAsync(() -> process.inputReader().lines().toList());
      assertThat(said.get(1, TimeUnit.MINUTES)).containsExactly("started");
    } finally {
      Files.delete(slow);
      process.waitFor();
    }
  }
}

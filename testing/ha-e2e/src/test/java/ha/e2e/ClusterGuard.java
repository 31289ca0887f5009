package ha.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.opentest4j.TestAbortedException;

/**
 * Provides a healthy cluster as a test parameter. The tests of a class share it, because starting
 * one takes longer than most tests. The history is checked after each test, and the cluster is
 * replaced after a failure.
 *
 * <p>Histories and logs are kept in {@code target/e2e}, and printed if a test fails.
 */
final class ClusterGuard implements ParameterResolver, AfterEachCallback, AfterAllCallback {
  private final int nodes;
  private final Site.Fencing fencing;
  private final Consumer<TestNode> prepared;
  private Optional<TestCluster> cluster = Optional.empty();

  ClusterGuard(int nodes) {
    this(nodes, Site.Fencing.BMC);
  }

  ClusterGuard(int nodes, Site.Fencing fencing) {
    this(nodes, fencing, node -> {});
  }

  /**
   * @param prepared sets up each node before its first start
   */
  ClusterGuard(int nodes, Site.Fencing fencing, Consumer<TestNode> prepared) {
    this.nodes = nodes;
    this.fencing = fencing;
    this.prepared = prepared;
  }

  Site.Fencing fencing() {
    return fencing;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    boolean fresh = cluster.isEmpty();
    TestCluster it = cluster.orElseGet(() -> new TestCluster(nodes, fencing));
    cluster = Optional.of(it);
    it.note("test " + context.getDisplayName());
    if (fresh) {
      it.nodes().forEach(prepared);
      it.start();
    } else {
      it.awaitWhole();
    }
    return it;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (cluster.isEmpty()) {
      return;
    }
    boolean failed =
        context
            .getExecutionException()
            .filter(e -> !(e instanceof TestAbortedException))
            .isPresent();
    try {
      cluster.get().checkHistory();
    } catch (AssertionError e) {
      failed = true;
      throw e;
    } finally {
      keep(context, cluster.get().story());
      if (failed) {
        System.out.println(
            "==== " + context.getDisplayName() + " failed\n" + cluster.get().story());
        discard();
      }
    }
  }

  /** Saves the history and logs in {@code target/e2e}, even if the test passed. */
  private static void keep(ExtensionContext context, String story) {
    String name = context.getRequiredTestClass().getSimpleName() + "." + context.getDisplayName();
    Path file = Path.of("target", "e2e", name.replaceAll("[^A-Za-z0-9.]", "") + ".txt");
    try {
      Files.createDirectories(Path.of("target", "e2e"));
      Files.writeString(file, story);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot keep " + file, e);
    }
  }

  private void discard() {
    cluster.ifPresent(TestCluster::close);
    cluster.ifPresent(c -> c.site().delete());
    cluster = Optional.empty();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    discard();
  }
}

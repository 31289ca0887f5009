package ha.e2e;

import ha.testing.Needs;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Checks what a test {@link Needs} before its cluster starts, so that a skip takes no time. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Requires.Checker.class)
@interface Requires {
  HostFeature[] value();

  enum HostFeature {
    ROOT,
    BROWSER,
    RESTIC,
    LINK_CUTS
  }

  final class Checker implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
      for (HostFeature feature :
          context.getRequiredTestMethod().getAnnotation(Requires.class).value()) {
        switch (feature) {
          case ROOT -> Needs.root();
          case BROWSER -> Browser.need();
          case RESTIC -> Needs.program(Path.of("/usr/bin/restic"), "restic");
          case LINK_CUTS -> Cuts.need();
        }
      }
    }
  }
}

package ha.core.api.status;

import ha.api.NodeHardware;
import ha.model.NodeName;
import ha.model.hardware.SensorReading.Component;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import java.util.List;

/** Problems that hardware sensors report. */
public interface HardwareProblems {
  /** A fault of one component. */
  interface OfComponent extends ProblemKind {
    NodeName node();

    Component component();

    String sensor();

    String detail();

    default String describe(String condition) {
      return "on %s, %s '%s' %s%s"
          .formatted(
              node(),
              component().text(),
              sensor(),
              condition,
              detail().isEmpty() ? "" : ": " + detail());
    }

    @Override
    default String subject() {
      return Spelling.of(component()) + "/" + sensor();
    }

    @Override
    default List<Fix> fixes() {
      return List.of(
          Fix.hactl("status", "--node", node())
              .after("check the server; to see all readings, run"));
    }
  }

  /** A component has failed, or is beyond its critical threshold. */
  record HardwareCritical(NodeName node, Component component, String sensor, String detail)
      implements OfComponent {
    @Override
    public String text() {
      return describe("is critical");
    }
  }

  /** A component is degraded, or is beyond its warning threshold. */
  record HardwareWarning(NodeName node, Component component, String sensor, String detail)
      implements OfComponent {
    @Override
    public String text() {
      return describe("reports a warning");
    }
  }

  /** A component was present, and is no longer reported. */
  record HardwareMissing(NodeName node, Component component, String sensor) implements OfComponent {
    @Override
    public String detail() {
      return "";
    }

    @Override
    public String text() {
      return describe("is missing");
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.hactl("hardware", "accept", node)
              .after("check the server; if you removed or replaced the part, run"));
    }
  }

  /** The last read of a source failed, or its readings are too old. */
  record HardwareUnreadable(NodeName node, NodeHardware.Source source, String detail)
      implements ProblemKind {
    @Override
    public String text() {
      return "the " + source.text() + " readings of " + node + " are unknown: " + detail;
    }

    @Override
    public String next() {
      return "the read is retried";
    }

    @Override
    public String subject() {
      return Spelling.of(source);
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          source == NodeHardware.Source.BMC
              ? Fix.hactl("fence", "test", node)
              : Fix.run("journalctl", "-k").after("check the kernel log on " + node));
    }
  }
}

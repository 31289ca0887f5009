package ha.core.api.status;

import ha.api.NodeHardware;
import ha.model.NodeName;
import ha.model.hardware.SensorReading.Component;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;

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

    default Message ofSensor(String text) {
      return Message.of(text)
          .fixes(
              Fix.hactl("status", "--node", node())
                  .after("check the server; to see all readings, run"))
          .subject(Spelling.of(component()) + "/" + sensor());
    }
  }

  /** A component has failed, or is beyond its critical threshold. */
  record HardwareCritical(NodeName node, Component component, String sensor, String detail)
      implements OfComponent {
    @Override
    public Message message() {
      return ofSensor(describe("is critical"));
    }
  }

  /** A component is degraded, or is beyond its warning threshold. */
  record HardwareWarning(NodeName node, Component component, String sensor, String detail)
      implements OfComponent {
    @Override
    public Message message() {
      return ofSensor(describe("reports a warning"));
    }
  }

  /** A component was present, and is no longer reported. */
  record HardwareMissing(NodeName node, Component component, String sensor) implements OfComponent {
    @Override
    public String detail() {
      return "";
    }

    @Override
    public Message message() {
      return ofSensor(describe("is missing"))
          .fixes(
              Fix.hactl("hardware", "accept", node)
                  .after("check the server; if you removed or replaced the part, run"));
    }
  }

  /** The last read of a source failed, or its readings are too old. */
  record HardwareUnreadable(NodeName node, NodeHardware.Source source, String detail)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("the " + source.text() + " readings of " + node + " are unknown: " + detail)
          .next("the read is retried")
          .fixes(
              source == NodeHardware.Source.BMC
                  ? Fix.hactl("fence", "test", node)
                  : Fix.run("journalctl", "-k").after("check the kernel log on " + node))
          .subject(Spelling.of(source));
    }
  }
}

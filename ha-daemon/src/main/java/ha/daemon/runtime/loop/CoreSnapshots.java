package ha.daemon.runtime.loop;

import ha.core.NodeCore;
import ha.core.controller.Controller;
import ha.host.schedule.CoreSnapshot;
import ha.model.MonoTime;
import ha.model.NodeName;

/** Copies the core's state for the background tasks. */
public final class CoreSnapshots {
  private CoreSnapshots() {}

  /** Only the core's thread may call this. */
  public static CoreSnapshot of(NodeCore core, NodeName self, boolean fencing, MonoTime now) {
    Controller controller = core.controller();
    boolean mayAct = core.mayAct(now);
    return new CoreSnapshot(
        controller.record(),
        controller.definitions(),
        controller.term(),
        core.agreement().format(),
        mayAct,
        mayAct && core.incarnation().equals(controller.record().members().get(self)),
        controller.isLeading(),
        controller.isSettled(),
        fencing,
        controller.operations());
  }
}

package ha.model.job;

import ha.model.FixedMap;
import ha.model.vm.VmRecord;
import java.util.SortedMap;

/**
 * A rehearsal.
 *
 * @param parameters for the agent, without the definition
 */
public record RehearsalDetail(VmRecord vm, SortedMap<String, String> parameters)
    implements JobDetail {
  public RehearsalDetail {
    parameters = FixedMap.copyOf(parameters);
  }

  @Override
  public String title() {
    return "rehearsal";
  }
}

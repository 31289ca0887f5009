package ha.agents.ups;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.agents.ParameterValues;
import ha.agents.WrongParameter;

/** The validated parameters of the {@code ups} agent. */
record UpsParameters(NutClient client, String prefix, UpsPolicy policy) {
  static final AgentMetadata METADATA = AgentTable.of("ups");

  static UpsParameters of(AgentCall call) {
    ParameterValues values = ParameterValues.of(METADATA, call);
    String prefix = values.need("prefix");
    if (!prefix.matches("[A-Za-z_][A-Za-z0-9_.-]{0,63}")) {
      throw new WrongParameter(
          "parameter 'prefix': expected a name of up to 64 letters, digits, '_', '.' and '-', but"
              + " found '"
              + prefix
              + "'");
    }
    long charge = values.integer("restart-charge");
    if (charge < 0 || charge > 100) {
      throw new WrongParameter(
          "parameter 'restart-charge': expected a percentage from 0 to 100, but found " + charge);
    }
    return new UpsParameters(
        ParameterValues.read("ups", () -> NutClient.of(values.need("ups"))),
        prefix,
        new UpsPolicy(values.duration("stop-after"), charge));
  }
}

package ha.daemon.api;

import ha.model.message.Coded;

/** The errors of the explain and what-if requests. */
enum ExplainError implements Coded {
  NO_PLAN_YET,
  WHAT_IF_WITHOUT_NODES
}

package ha.core.api;

import ha.model.message.Coded;

/** The errors of the explain request. */
enum ExplainError implements Coded {
  NO_PLAN_YET
}

package ha.api;

import ha.model.message.Coded;

/** An error code with its usual kind, which selects the HTTP status and the exit code. */
public interface RefusalCode extends Coded {
  ApiError.Kind kind();
}

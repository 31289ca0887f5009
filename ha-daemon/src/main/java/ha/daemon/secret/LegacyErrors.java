package ha.daemon.secret;

import ha.api.ApiError;
import ha.api.RequestError;

/** Recognizes the errors of released daemons, which have no code. */
final class LegacyErrors {
  private LegacyErrors() {}

  static boolean isUnknownEndpoint(ApiError error) {
    return error.code().isPresent()
        ? error.is(RequestError.NO_SUCH_ENDPOINT)
        : error.message().startsWith("no such endpoint");
  }
}

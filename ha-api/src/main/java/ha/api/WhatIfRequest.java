package ha.api;

import ha.model.NodeName;
import java.util.List;

/** Asks what would happen if these nodes failed simultaneously. */
public record WhatIfRequest(List<NodeName> lost) {
  public WhatIfRequest {
    lost = List.copyOf(lost);
  }
}

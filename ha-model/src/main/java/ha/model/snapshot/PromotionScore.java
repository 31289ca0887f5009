package ha.model.snapshot;

import ha.model.ResourceId;
import java.util.List;

/** The attribute of a node in which an agent says how suitable its instance is for promotion. */
public final class PromotionScore {
  private static final String OURS = "promotion-";

  /** The prefixes before the resource name, legacy one first. */
  public static final List<String> PREFIXES = List.of("master-", OURS);

  private PromotionScore() {}

  /** The attribute name that this cluster writes. */
  public static String attribute(ResourceId resource) {
    return OURS + resource.base();
  }
}

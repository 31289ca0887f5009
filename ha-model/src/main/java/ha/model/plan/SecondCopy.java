package ha.model.plan;

import java.util.Map;

/** Marks the stop of a copy that runs beside the one that the cluster manages (safety rule S1). */
public final class SecondCopy {
  /** The variable in the environment of such a stop. */
  public static final String VARIABLE = "OCF_RESKEY_CRM_meta_second_copy";

  private SecondCopy() {}

  public static boolean isMarked(Map<String, String> environment) {
    return environment.containsKey(VARIABLE);
  }
}

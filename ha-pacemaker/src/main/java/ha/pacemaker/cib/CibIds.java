package ha.pacemaker.cib;

import ha.model.DeviceId;
import ha.model.Name;
import ha.model.NodeName;
import ha.model.ResourceId;

/** Converts Pacemaker's names to our more restricted character set. */
public final class CibIds {
  private CibIds() {}

  public static ResourceId resource(String written) {
    return new ResourceId(spelled(written, 255));
  }

  public static NodeName node(String written) {
    return new NodeName(spelled(written, 63));
  }

  static DeviceId device(String written) {
    return new DeviceId(spelled(written, 255));
  }

  /** Replaces invalid characters with their hex codes, and shortens a name that is too long. */
  private static String spelled(String written, int longest) {
    StringBuilder spelled = new StringBuilder(written.length());
    for (int i = 0; i < written.length(); i++) {
      char c = written.charAt(i);
      if (Name.allows(c)) {
        spelled.append(c);
      } else {
        spelled.append('_').append(Integer.toHexString(c));
      }
    }
    if (spelled.length() > longest) {
      String end = "-" + Integer.toHexString(written.hashCode());
      return spelled.substring(0, longest - end.length()) + end;
    }
    return spelled.isEmpty()
        ? "_"
        : spelled.length() == written.length() ? written : spelled.toString();
  }
}

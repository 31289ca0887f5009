package ha.pacemaker.cib;

import ha.model.DeviceId;
import ha.model.Name;
import ha.model.NodeName;
import ha.model.ResourceId;

/** Names that Pacemaker allows and we do not, spelled with the characters that we have. */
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

  /** The same name if it is one; else with numbers for other characters, and cut. */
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

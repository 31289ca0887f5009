package ha.agents.health;

import ha.agents.WrongParameter;
import java.util.Locale;

/** A node's health, in the terms of the {@code node-health-strategy} option. */
enum HealthColor {
  GREEN,
  YELLOW,
  RED;

  /** Rates a measurement for which high values are bad. */
  static HealthColor above(double figure, Limits limits) {
    return figure >= limits.red() ? RED : figure >= limits.yellow() ? YELLOW : GREEN;
  }

  /** Rates a measurement for which low values are bad. */
  static HealthColor below(double figure, Limits limits) {
    return figure < limits.red() ? RED : figure < limits.yellow() ? YELLOW : GREEN;
  }

  /** The attribute value. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The thresholds for yellow and red. */
  record Limits(double yellow, double red) {
    /**
     * Reads {@code 20%/10%} or {@code 4/8}.
     *
     * @param rising whether the red threshold is the higher one
     * @throws WrongParameter if the text is invalid
     */
    static Limits parse(String parameter, String text, boolean rising) {
      String[] parts = text.replace("%", "").split("/", -1);
      try {
        double yellow = Double.parseDouble(parts[0].strip());
        double red = Double.parseDouble(parts[1].strip());
        boolean ordered = rising ? yellow <= red : yellow >= red;
        if (parts.length == 2 && yellow >= 0 && red >= 0 && ordered) {
          return new Limits(yellow, red);
        }
      } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
        // Reported below, like thresholds in the wrong order.
      }
      throw new WrongParameter(
          "parameter '"
              + parameter
              + "': expected the yellow and red thresholds, such as "
              + (rising ? "20/60" : "20%/5%")
              + ", got '"
              + text
              + "'");
    }
  }
}

package ha.pacemaker.importing;

import ha.model.SecretNames;
import java.util.Locale;
import java.util.Set;

/** Which parameters of agents hold secrets. */
final class ImportedSecrets {
  /** Secret keys of fence agents whose names do not look like secrets. */
  private static final Set<String> KEYS = Set.of("auth_key", "hexadecimal_kg");

  private ImportedSecrets() {}

  /** Whether the value of this parameter is a secret. */
  static boolean isOne(String parameter) {
    return SecretNames.isSecret(parameter)
        || KEYS.contains(parameter.toLowerCase(Locale.ROOT).replace('-', '_'));
  }
}

package ha.model.yaml.read;

import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSettings.RestoreTestSettings;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.Retention;
import ha.model.definition.DefinitionKeys;
import ha.model.key.TextForms;
import ha.model.yaml.syntax.FindingCode;
import java.util.List;
import java.util.Optional;

/** Reads the section {@code backup}. */
final class BackupReader {
  private BackupReader() {}

  static Optional<BackupSettings> read(Fields file) {
    String section = BackupSettings.SECTION;
    return file.inside(section, section, DefinitionKeys.of(section))
        .flatMap(BackupReader::settings);
  }

  private static Optional<BackupSettings> settings(Fields fields) {
    Optional<String> schedule = schedule(fields, "schedule");
    RestoreTestSettings restoreTest =
        new RestoreTestSettings(
            schedule(fields, "test-schedule"),
            Durations.parse(fields.text("test-timeout")),
            names(fields, "test-skip-boot"));
    String zone = fields.text("zone");
    Retention keep =
        new Retention(
            fields.number("keep-last"),
            fields.number("keep-daily"),
            fields.number("keep-weekly"),
            fields.number("keep-monthly"));
    Optional<Long> rate = rate(fields);
    List<ResourceId> exclude = names(fields, "exclude");
    return repository(fields)
        .map(address ->
            new BackupSettings(address, schedule, restoreTest, zone, keep, rate, exclude));
  }

  /** An unknown name is allowed, so that removing a VM does not make the configuration invalid. */
  private static List<ResourceId> names(Fields fields, String key) {
    return fields.each(
        key, item -> fields.context.plain(item, key, TextForms.IDENTIFIER).map(ResourceId::new));
  }

  /** The message omits the value, which may contain a password. */
  private static Optional<RepositoryAddress> repository(Fields fields) {
    Optional<String> text = fields.given("repository");
    Optional<RepositoryAddress> address = text.flatMap(RepositoryAddress::parse);
    if (text.isPresent() && address.isEmpty()) {
      fields.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "repository",
          "the backup repository is not valid",
          RepositoryAddress.EXPECTED,
          "use a value such as sftp:backup@nas:/srv/backup");
    }
    return address;
  }

  private static Optional<String> schedule(Fields fields, String key) {
    Optional<String> cron =
        Optional.of(fields.text(key)).filter(text -> !text.equals(BackupSettings.NEVER));
    cron.flatMap(fields.context.cron::problem)
        .ifPresent(why ->
            fields.refuse(
                FindingCode.CONFIG_INVALID_VALUE,
                key,
                "cron expression '" + cron.orElseThrow() + "' is not valid: " + why,
                "'never', or the fields 'second minute hour day-of-month month day-of-week', with"
                    + " '?' in one of the two day fields",
                "use a value such as \"0 0 2 * * ?\" (daily at 02:00)"));
    return cron;
  }

  private static Optional<Long> rate(Fields fields) {
    String text = fields.text("max-rate");
    Optional<Long> rate = TextForms.bytes(text);
    if (rate.isEmpty() && !text.equals(BackupSettings.UNLIMITED)) {
      fields.wrong("max-rate", "a size of at least 1M, or 'unlimited'", "use a value such as 100M");
    }
    return rate;
  }
}

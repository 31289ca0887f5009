package ha.core.api.config;

import ha.api.ApplyAnswer.KeptSections;
import ha.api.ApplyRequest;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.model.backup.BackupSettings;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.key.Spelling;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adapts the revision that a rollback restores. People roll back to undo a change of their
 * services, and do not expect that to delete backups, end alerts or readmit a former colleague.
 */
final class RollbackText {
  private static final String ACCESS = "access";
  private static final List<String> CURRENT_SECTIONS = List.of(BackupSettings.SECTION, "alerts");

  private RollbackText() {}

  static boolean isRollback(ApplyRequest request, ApiView view) {
    return view.record().revisions().stream()
        .anyMatch(revision -> Revision.label(revision.number()).equals(request.file()));
  }

  /** Empty if the request is no rollback, or if its text needs no change. */
  static Optional<KeptSections> of(ApplyRequest request, ApiView view) throws Refusal {
    if (!isRollback(request, view) || view.definitions().isEmpty()) {
      return Optional.empty();
    }
    YamlEdit current = YamlEdit.of(view.record().revision().orElseThrow().yaml()).orElseThrow();
    YamlEdit text = YamlEdit.of(request.yaml()).orElse(null);
    if (text == null || text.root().entries().isEmpty()) {
      return Optional.empty(); // The reader reports the error.
    }
    List<String> kept = new ArrayList<>();
    try {
      for (String section : CURRENT_SECTIONS) {
        text = noted(section, text, text.withSectionOf(current, section), kept);
      }
      text = noted(ACCESS, text, withoutWithdrawnRoles(text, view.definitions().get()), kept);
    } catch (UnsafeEdit e) {
      throw new Refusal(
          RequestError.MANUAL_EDIT_REQUIRED,
          "the rollback cannot keep the current section '%s', because %s shares it through a YAML anchor"
              .formatted(e.getMessage(), request.file()),
          Fix.hactl("config", "edit"));
    }
    return kept.isEmpty() ? Optional.empty() : Optional.of(new KeptSections(kept, text.text()));
  }

  private static YamlEdit noted(
      String section, YamlEdit before, YamlEdit after, List<String> kept) {
    if (!after.text().equals(before.text())) {
      kept.add(section);
    }
    return after;
  }

  /** Each user and group gets the lower of its former and its current role. */
  private static YamlEdit withoutWithdrawnRoles(YamlEdit text, Definitions now) throws UnsafeEdit {
    Map<String, List<String>> access = new LinkedHashMap<>();
    boolean withdrawn = false;
    for (AccessRole former : AccessRole.values()) {
      List<String> holders =
          text.root().get(ACCESS).flatMap(roles -> roles.get(Spelling.of(former))).stream()
              .filter(value -> !value.isNull())
              .flatMap(value -> value.items().stream())
              .map(Yaml::asText)
              .flatMap(Optional::stream)
              .toList();
      for (String holder : holders) {
        Optional<AccessRole> role =
            roleOf(holder, now).map(current -> current.includes(former) ? former : current);
        withdrawn |= !role.equals(Optional.of(former));
        role.ifPresent(lower ->
            access.computeIfAbsent(Spelling.of(lower), _ -> new ArrayList<>()).add(holder));
      }
    }
    if (!withdrawn) {
      return text;
    }
    YamlEdit without = text.remove(List.of(ACCESS));
    return access.isEmpty() ? without : without.put(List.of(ACCESS), access);
  }

  private static Optional<AccessRole> roleOf(String holder, Definitions definitions) {
    return definitions.access().entrySet().stream()
        .filter(role -> role.getValue().contains(holder))
        .map(Map.Entry::getKey)
        .reduce((_, higher) -> higher);
  }
}

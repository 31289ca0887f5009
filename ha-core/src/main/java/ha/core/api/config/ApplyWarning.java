package ha.core.api.config;

import ha.model.message.Coded;

/** The codes of the warnings that only a running cluster can give about a new configuration. */
public enum ApplyWarning implements Coded {
  RESTART_REQUIRED,
  PREREQUISITE_MISSING,
  VALIDATION_SKIPPED,
  REVISION_REVERTED,
  ROLLBACK_KEEPS_SETTINGS,
  DEPENDENCY_REMOVED,
  MIGRATION_HOST_OUTDATED,
  VM_OPENED_TO_NETWORK,
  MIGRATION_UNENCRYPTED
}

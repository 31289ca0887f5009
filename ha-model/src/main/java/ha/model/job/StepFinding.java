package ha.model.job;

/** A result of a step that later steps of its job need. */
public sealed interface StepFinding
    permits BackupDetail.FileStored,
        BackupDetail.ManifestStored,
        BackupDetail.MethodChosen,
        BackupDetail.UntrackedFound,
        DrillDetail.DrillResult,
        ImageDetail.ImageStored,
        PatchDetail.BootNoted,
        PruneDetail.BackupsDeleted,
        PruneDetail.BrokenBackupsDeleted,
        RestoreTestDetail.BootSkipped,
        SnapshotFindings.ReplicaPrepared,
        SnapshotFindings.SnapshotCreated,
        SnapshotFindings.GuestThawed {}

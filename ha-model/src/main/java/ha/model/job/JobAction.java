package ha.model.job;

/** What a {@link JobStep} does. The names are stored in the replicated log. */
public enum JobAction {
  CREATE_VOLUME_GROUP("create the volume group for %s", Trait.PLAIN),
  CREATE_LOGICAL_VOLUME("create the logical volume for %s", Trait.PLAIN),
  ZERO("fill %s with zeros, so that both replicas are equal", Trait.INTERRUPTIBLE),
  CREATE_METADATA("create the DRBD metadata of %s", Trait.PLAIN),
  CONNECT("connect the replicas of %s", Trait.INTERRUPTIBLE),
  INITIALIZE("mark the replicas of %s as in sync", Trait.INTERRUPTIBLE),
  CREATE_FILE_SYSTEM("create the file system on %s", Trait.PLAIN),
  DISCONNECT("stop %s until the cluster takes it over", Trait.PLAIN),
  WRITE_CONFIGURATION("write /etc/drbd.d/%s.res with the cluster's fence handler", Trait.PLAIN),
  CONFIGURE_OCFS2(
      "write /etc/ocfs2/cluster.conf, and set the kernel to reboot after an oops", Trait.PLAIN),
  PROTECT("protect the logical volume of %s from further initialization", Trait.PLAIN),
  ADD_RESOURCES("add %s to the cluster configuration", Trait.PLAIN),
  WAIT_UNTIL_STARTED("wait until the cluster has started %s", Trait.INTERRUPTIBLE),

  CREATE_SSH_KEY(
      "create an SSH key for live migration, unless root can already log in", Trait.INTERRUPTIBLE),
  TRUST_SSH_KEY("allow the other node to log in as root with SSH, if necessary", Trait.PLAIN),
  CHECK_SSH("check that root can log in to the other node", Trait.INTERRUPTIBLE),
  COPY_IMAGE("copy the image to %s", Trait.INTERRUPTIBLE),
  CREATE_FIRMWARE("write new firmware state to %s", Trait.INTERRUPTIBLE),
  WRITE_SEED("write the cloud-init settings for the guest on %s", Trait.PLAIN),
  ADD_VM("add the VM on %s to the cluster configuration", Trait.PLAIN),
  VALIDATE_VM("check that the hypervisor can run %s", Trait.INTERRUPTIBLE),
  RECORD_VM("record the settings of %s", Trait.PLAIN),
  UPDATE_GUEST("update the disks, networks and CD of %s, if it is running", Trait.PLAIN),
  FORGET_VM_DISK("remove the deleted disk from the record of %s", Trait.PLAIN),
  STOP_VM("request the shutdown of %s", Trait.PLAIN),
  START_VM("wait until %s has stopped, and let the cluster start it again", Trait.INTERRUPTIBLE),
  REMOVE_VM(
      "wait until %s has stopped, and remove it from the cluster configuration",
      Trait.INTERRUPTIBLE),
  UNDEFINE_VM("delete libvirt's own definition of %s", Trait.PLAIN),
  CHECK_CLOSED("check that nothing uses %s", Trait.INTERRUPTIBLE),
  WAIT_UNTIL_VM_STARTED("wait until the cluster has started the VM", Trait.INTERRUPTIBLE),

  LOCK_VM("keep %s from migrating", Trait.PLAIN),
  UNLOCK_VM("let %s migrate again", Trait.PLAIN),
  FREEZE_GUEST("prepare %s for the snapshot, and freeze its guest", Trait.FAILS_IF_OFF),
  CREATE_SNAPSHOT("take the snapshot of %s", Trait.FAILS_IF_OFF),
  THAW_GUEST("thaw the guest on %s, and check the snapshot", Trait.FAILS_IF_OFF),
  CANCEL_FREEZE("thaw the guest on %s", Trait.SKIPPED_IF_OFF),
  RECORD_SNAPSHOT("record the snapshot of %s", Trait.PLAIN),
  FORGET_SNAPSHOT("remove the snapshot of %s from the cluster state", Trait.PLAIN),
  DELETE_SNAPSHOT("delete the snapshot of %s", Trait.SKIPPED_IF_OFF),
  CHECK_SNAPSHOT("check that the snapshot of %s is valid", Trait.FAILS_IF_OFF),
  STOP_USER("request the stop of the VM or file system on %s", Trait.PLAIN),
  BEGIN_OVERWRITE("wait until %s is unused, and mark it as half written", Trait.INTERRUPTIBLE),
  WRITE_SNAPSHOT("write the snapshot to %s", Trait.FAILS_IF_OFF),
  END_OVERWRITE("let the cluster use %s again", Trait.PLAIN),

  RESERVE_SNAPSHOT_SPACE(
      "extend the other snapshots of %s, so that they survive the rollback", Trait.FAILS_IF_OFF),
  WAIT_FOR_REPOSITORY("wait for earlier jobs that use the backup repository", Trait.INTERRUPTIBLE),
  CHECK_REPOSITORY("check the backup repository", Trait.FAILS_IF_OFF),
  TRACK_CHANGES("let QEMU mark the changed blocks of %s", Trait.FAILS_IF_OFF),
  READ_CHANGES("get the changed blocks of %s from QEMU", Trait.FAILS_IF_OFF),
  CHOOSE_METHOD("check whether a differential backup of %s is safe", Trait.FAILS_IF_OFF),
  STORE_DISK("store %s in the repository", Trait.FAILS_IF_OFF),
  STORE_MANIFEST("complete the backup with its manifest", Trait.FAILS_IF_OFF),
  STORE_CLUSTER_FILES("store the configuration, keys and records", Trait.FAILS_IF_OFF),
  READ_REPOSITORY("read and check a part of the repository", Trait.FAILS_IF_OFF),
  REMOVE_DAMAGED_DATA("read the whole repository, and remove its damaged data", Trait.FAILS_IF_OFF),
  DELETE_BROKEN_BACKUPS("delete the backups that still lack data", Trait.FAILS_IF_OFF),
  DELETE_BACKUPS("delete the backups that are no longer needed", Trait.FAILS_IF_OFF),
  PRUNE_REPOSITORY("free the unused space in the repository", Trait.FAILS_IF_OFF),

  STORE_IMAGE("store and check %s", Trait.FAILS_IF_OFF),
  FETCH_IMAGE("copy %s from the other node, and verify its checksum", Trait.FAILS_IF_OFF),
  PUBLISH_IMAGE("move %s into the image library", Trait.FAILS_IF_OFF),
  RECORD_IMAGE("record the copies of %s in the cluster state", Trait.PLAIN),
  DISCARD_IMAGE("delete the incomplete copy of %s", Trait.SKIPPED_IF_OFF),
  DELETE_IMAGE("delete %s from the image library", Trait.FAILS_IF_OFF),

  UNCONFIGURE("delete the temporary DRBD resource %s, and keep its data", Trait.PLAIN),
  RECORD_DISK("record the change of %s in the cluster state", Trait.PLAIN),
  JOIN_DISKS("add the new disks to the DRBD resource %s", Trait.INTERRUPTIBLE),
  DEMOTE_DISK("check that %s is not in use", Trait.PLAIN),
  UNLIST_DISK("remove %s from the DRBD configuration", Trait.PLAIN),
  STOP_DISK("stop replicating %s", Trait.INTERRUPTIBLE),
  ZERO_NEW_SPACE("reserve the new space for %s, and fill it with zeros", Trait.INTERRUPTIBLE),
  DISCARD_NEW_SPACE("release the space that was reserved for %s", Trait.PLAIN),
  APPEND_NEW_SPACE("add the new space to the logical volume of %s", Trait.INTERRUPTIBLE),
  USE_NEW_SPACE("let the DRBD device of %s use the new space", Trait.INTERRUPTIBLE),
  EXTEND("extend the logical volume of %s", Trait.PLAIN),
  RESIZE("grow the DRBD device of %s", Trait.ONE_NODE),
  GROW_FILE_SYSTEM("grow the file system on %s", Trait.ONE_NODE),
  RESIZE_GUEST_DISK("report the new size of %s to its VM, if that is running", Trait.PLAIN),
  RECORD("record the change of %s in the cluster state", Trait.PLAIN),
  ATTACH("attach the new disk to %s", Trait.INTERRUPTIBLE),
  CLEAR_FAILURES("clear the failures of %s, so that the cluster starts the replica", Trait.PLAIN),
  WAIT_UNTIL_SYNCED("wait until both replicas of %s run and are in sync", Trait.INTERRUPTIBLE),
  DELETE_REPLACED("delete the old logical volume of %s, if it is still accessible", Trait.PLAIN),
  ADD_DISK("add the new disk to the volume group of %s", Trait.PLAIN),
  MOVE("move the logical volume of %s to the new disk", Trait.INTERRUPTIBLE),
  CHANGE_ADDRESSES("connect %s through the current link addresses", Trait.INTERRUPTIBLE),
  REPAIR("overwrite the differing blocks of %s with those of the Primary", Trait.INTERRUPTIBLE),
  VERIFY("compare the replicas of %s, and repeat that if they differ", Trait.INTERRUPTIBLE),
  RECORD_VERIFICATION("record the result for %s", Trait.PLAIN),

  STOP_RESOURCES("stop the resources of %s", Trait.PLAIN),
  RESTART_RESOURCES("let the cluster start %s again", Trait.PLAIN),
  REMOVE_RESOURCES(
      "wait until %s has stopped, and remove it from the cluster configuration",
      Trait.INTERRUPTIBLE),
  DELETE("delete the volume %s and all its data", Trait.PLAIN),
  DISCARD_CONFIGURATION(
      "stop the unused volume %s, and delete its DRBD configuration", Trait.PLAIN),
  DISCARD_LOGICAL_VOLUME("delete the unused logical volume of %s", Trait.PLAIN),
  FORGET("remove %s from the cluster state", Trait.PLAIN),

  FILL_FROM_BACKUP("copy the backup to %s, and verify its checksum", Trait.INTERRUPTIBLE),
  CHECK_BACKUP("verify the checksums of the backup, before %s is changed", Trait.FAILS_IF_OFF),
  WRITE_BACKUP("write the backup to %s", Trait.FAILS_IF_OFF),
  VERIFY_BACKUP("verify the checksums of the backup of %s", Trait.FAILS_IF_OFF),
  BOOT_BACKUP(
      "boot the backup of %s without a network, and wait for its guest agent", Trait.FAILS_IF_OFF),

  INITIALIZE_SINGLE("mark the only replica of %s as up to date", Trait.PLAIN),
  CHECK_ALONE("check that %s can continue with one replica", Trait.PLAIN),
  DROP_REPLICA("record that the replica of %s on the offline node is no longer used", Trait.PLAIN),
  REMOVE_PEER("configure DRBD to run %s without a peer", Trait.PLAIN),
  ADD_REPLICA(
      "record the new replica of %s as outdated, and let the cluster start it", Trait.PLAIN),
  ADD_PEER("connect %s to its second replica", Trait.INTERRUPTIBLE),
  LEAVE_REPLICA(
      "wait for earlier moves, and migrate the VM if it uses the old replica of %s",
      Trait.INTERRUPTIBLE),
  RELEASE_REPLICA("stop the old replica of %s, and keep its data", Trait.INTERRUPTIBLE),
  RETIRE_REPLICA("delete the DRBD configuration of %s, and keep its data", Trait.SKIPPED_IF_OFF),

  CHECK_EXPORT("check the directory for the export of %s", Trait.FAILS_IF_OFF),
  UPDATE_SEED("update the cloud-init settings of %s", Trait.FAILS_IF_OFF),
  FILL_FROM_SNAPSHOT("copy the original disk to %s", Trait.FAILS_IF_OFF),
  RENAME_VM("rename %s", Trait.PLAIN),
  EXPORT_DISKS("copy the disks of %s", Trait.FAILS_IF_OFF),
  FINISH_EXPORT("write the definition of %s", Trait.FAILS_IF_OFF),
  DISCARD_EXPORT("delete the incomplete export of %s", Trait.SKIPPED_IF_OFF),
  NOTE_BOOT("check that the daemon can restart %s", Trait.FAILS_IF_OFF),
  DRAIN_NODE("check that %s can go down, and request the migrations", Trait.INTERRUPTIBLE),
  WAIT_UNTIL_DRAINED("wait until %s runs no VM, and no other job is active", Trait.INTERRUPTIBLE),
  INSTALL_UPDATES("install the distribution's updates", Trait.FAILS_IF_OFF),
  REBOOT_NODE("reboot the server", Trait.ENDS_IF_OFF),
  WAIT_FOR_MANUAL_REBOOT("wait until you have worked on %s and rebooted it", Trait.ENDS_IF_OFF),
  RETIRE_NODE("disable the daemon, and power off the server", Trait.ENDS_IF_OFF),
  CONFIRM_REBOOT("wait until you have rebooted %s, and not only its daemon", Trait.INTERRUPTIBLE),
  ANNOUNCE_FENCE_TEST("wait half a minute before %s is tested", Trait.INTERRUPTIBLE),
  PREPARE_FENCE_TEST("put %s in standby, and stop its replicas", Trait.INTERRUPTIBLE),
  WAIT_UNTIL_EMPTY("wait until nothing runs on %s", Trait.INTERRUPTIBLE),
  FLUSH_FILES("write all cached files of %s to disk", Trait.FAILS_IF_OFF),
  TEST_FENCE("fence %s, which restarts it without a shutdown", Trait.INTERRUPTIBLE),
  WAIT_FOR_FENCE_PROOF(
      "wait until %s is back, and check that the fence has worked", Trait.INTERRUPTIBLE),
  WAIT_FOR_MIGRATIONS("wait for the migrations", Trait.INTERRUPTIBLE),
  WAIT_FOR_NODE("wait until %s has rejoined", Trait.INTERRUPTIBLE),
  WAIT_FOR_REDUNDANCY("wait until all replicas are in sync", Trait.INTERRUPTIBLE),
  RETURN_VMS("request the migrations back to the former servers", Trait.INTERRUPTIBLE),
  WAIT_UNTIL_RETURNED("wait until the VMs are back", Trait.INTERRUPTIBLE),
  WAIT_FOR_HOME("wait until %s is ready, and its replicas are in sync", Trait.INTERRUPTIBLE),
  REQUEST_MIGRATION("request the live migration of %s", Trait.INTERRUPTIBLE),
  WAIT_UNTIL_MIGRATED("wait until %s has migrated", Trait.INTERRUPTIBLE),
  DRILL_CHECK_FENCING("query the fence devices of %s", Trait.FAILS_IF_OFF),
  DRILL_CREATE("create the test VM %s", Trait.FAILS_IF_OFF),
  DRILL_PLACE("move the test VM to %s", Trait.INTERRUPTIBLE),
  DRILL_READY("check that the cluster would survive the loss of %s", Trait.INTERRUPTIBLE),
  DRILL_MIGRATE("migrate the test VM away from %s", Trait.FAILS_IF_OFF),
  DRILL_RESTORE("back up the test VM while it runs on %s, and restore it", Trait.FAILS_IF_OFF),
  DRILL_ARM_CRASH("prepare the crash of the daemon on %s", Trait.FAILS_IF_OFF),
  DRILL_CRASH("crash the daemon on %s", Trait.FAILS_IF_OFF),
  DRILL_FENCE("power %s off and on through its fence device", Trait.FAILS_IF_OFF),
  DRILL_CABLE("unplug the network cable of %s for two minutes", Trait.FAILS_IF_OFF),
  DRILL_POWER("unplug the power cords of %s for two minutes, then power it on", Trait.FAILS_IF_OFF),
  DRILL_VERIFY("restart the test VM, which reads all its records", Trait.FAILS_IF_OFF),
  DRILL_CLEAN_UP("delete the test VM %s and its backups", Trait.ONE_NODE),
  REHEARSAL_CREATE("create the test volume", Trait.FAILS_IF_OFF),
  REHEARSAL_CONNECT("connect the replicas of the test volume", Trait.FAILS_IF_OFF),
  REHEARSAL_PROMOTE("promote the test volume without its peer", Trait.FAILS_IF_OFF),
  REHEARSAL_START("start the test VM", Trait.FAILS_IF_OFF),
  REHEARSAL_PREPARE("promote the test volume for the migration", Trait.FAILS_IF_OFF),
  REHEARSAL_MIGRATE("migrate the test VM to the other server", Trait.FAILS_IF_OFF),
  REHEARSAL_ARRIVE("check that the migrated test VM writes", Trait.FAILS_IF_OFF),
  REHEARSAL_STOP("stop the test VM", Trait.FAILS_IF_OFF),
  REHEARSAL_CLEAN_UP("delete the test VM and its volume", Trait.SKIPPED_IF_OFF),
  WAIT_UNTIL_HEALTHY("check that %s has no new problem", Trait.INTERRUPTIBLE),
  WAIT_FOR_REHEARSAL("rehearse a failover to %s with a test VM", Trait.INTERRUPTIBLE),
  LIFT_MOVES("let the cluster place the VMs again", Trait.PLAIN),
  WAIT_FOR_NEW_SERVER("wait until a server joins in place of %s", Trait.INTERRUPTIBLE),
  ACTIVATE_NEW_SERVER("wait until the new server is a member, and give it a vote", Trait.PLAIN),
  WAIT_FOR_NEW_REPLICAS("copy the volumes to the new server, in a job each", Trait.INTERRUPTIBLE),
  CREATE_FILE("allocate the file for %s", Trait.FAILS_IF_OFF),
  ALLOCATE_FILE("allocate any holes in the file of %s", Trait.FAILS_IF_OFF),
  GROW_FILE("grow the file of %s", Trait.FAILS_IF_OFF),
  RESIZE_GUEST_FILE(
      "report the new size of %s to its VM, if that is running", Trait.SKIPPED_IF_OFF),
  DELETE_FILES("delete the files of %s and all their data", Trait.ONE_NODE),
  DELETE_SEED("delete the cloud-init settings of %s", Trait.SKIPPED_IF_OFF),
  MEASURE_DISK("measure the bare disk", Trait.INTERRUPTIBLE),
  MEASURE_ONE_WRITER("measure one writer", Trait.INTERRUPTIBLE),
  MEASURE_TWO_WRITERS("measure two writers on one volume", Trait.INTERRUPTIBLE),
  MEASURE_BOTH_DIRECTIONS("measure two volumes in opposite directions", Trait.INTERRUPTIBLE),
  MEASURE_FILE_SYSTEM("measure the cluster file system", Trait.INTERRUPTIBLE);

  private enum Trait {
    PLAIN,
    INTERRUPTIBLE,
    ONE_NODE,
    /** Interruptible. The step fails if one of its nodes is fenced or shuts down. */
    FAILS_IF_OFF,
    /** A cleanup that a node which is fenced or has shut down does when it returns. */
    SKIPPED_IF_OFF,
    /** Interruptible. The step takes its node down, and is complete when the node is off. */
    ENDS_IF_OFF
  }

  private final String text;
  private final Trait trait;

  JobAction(String text, Trait trait) {
    this.text = text;
    this.trait = trait;
  }

  /** The sentence for a step that concerns this volume or VM. */
  public String text(String subject) {
    return text.replace("%s", subject);
  }

  /** True if the step may take long, and stops early when the job fails or is canceled. */
  public boolean isInterruptible() {
    return trait != Trait.PLAIN && trait != Trait.SKIPPED_IF_OFF;
  }

  /** False if the job does not wait for a node that is fenced or has shut down. */
  public boolean waitsForOfflineNode() {
    return trait != Trait.FAILS_IF_OFF && !skipsOfflineNode();
  }

  public boolean skipsOfflineNode() {
    return trait == Trait.SKIPPED_IF_OFF || trait == Trait.ENDS_IF_OFF;
  }

  /**
   * True if only one node can do it, such as the Primary. The step ends when one node has done it.
   */
  public boolean needsOneNode() {
    return trait == Trait.ONE_NODE;
  }
}

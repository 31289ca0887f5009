package ha.api.job;

import ha.model.message.Coded;

/** The codes of refused requests for volumes and jobs. */
public enum VolumeError implements Coded {
  NO_SUCH_VOLUME,
  NO_SUCH_JOB,
  VOLUME_EXISTS,
  VOLUME_BUSY,
  VOLUME_IN_USE,
  VOLUME_NOT_READY,
  VOLUME_NODE_UNAVAILABLE,
  VOLUME_HOST_UNSUITABLE,
  VOLUME_GROUP_UNUSABLE,
  VOLUME_GROUP_FULL,
  VOLUME_DISK_IN_USE,
  VOLUME_PORT_IN_USE,
  VOLUME_CONFIGURATION_INVALID,
  JOB_NOT_CANCELABLE
}

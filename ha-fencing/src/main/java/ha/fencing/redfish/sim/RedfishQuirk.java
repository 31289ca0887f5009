package ha.fencing.redfish.sim;

/** A deviation or fault of a simulated controller. Vendors are named as in public bug reports. */
public enum RedfishQuirk {
  /** iDRAC 10: 412 if an action has {@code If-Match}. */
  REFUSES_IF_MATCH,
  /** Huawei, AMI: 428 if a change has no {@code If-Match}. */
  REQUIRES_IF_MATCH,
  /** Requires {@code If-Match}, but reports an ETag that never matches. */
  WEAK_ETAG,
  /** Requires {@code If-Match}, but reports an empty ETag. */
  EMPTY_ETAG,
  /** iDRAC 9: 409 for a power-off if the power is off. */
  CONFLICT_WHEN_OFF,
  /** iDRAC 10: 409 for the first power-on after a power-off. */
  REFUSES_EARLY_POWER_ON,
  /** iLO: 400 for a power-off if the power is off, and for the first command after a change. */
  INVALID_FOR_STATE,
  /** iDRAC: SYS518 for every request. */
  NOT_READY,
  /** iDRAC: refuses all logins after three failed ones. */
  BLOCKS_AFTER_FAILED_LOGINS,
  /** iDRAC: 503 RAC0218 for a new session. */
  NO_FREE_SESSION,
  /** Allows only one session at a time. */
  SINGLE_SESSION,
  /** Has PowerSubsystem and ThermalSubsystem, but not the deprecated Power and Thermal. */
  SUBSYSTEMS_ONLY,
  /** Intel: the chassis with the sensors links to the system. */
  CHASSIS_LINKS_TO_SYSTEM,
  /** Refuses Basic authentication. */
  SESSIONS_ONLY,
  /** Supermicro: 403 for the account service. */
  UNLICENSED_ACCOUNTS,
  /** Supermicro: 403 for the systems. */
  UNLICENSED_SYSTEMS,
  /** Supermicro: fails under load, here with 503 for every seventh request. */
  OVERLOADED,
  /** Lenovo: lacks the reset type PushPowerButton. */
  NO_PUSH_POWER_BUTTON,
  /** Lacks the reset type ForceOff. */
  NO_FORCE_OFF,
  /** Lists the reset types in a separate resource. */
  ACTION_INFO,
  /** Does not list the reset types. */
  NO_RESET_TYPES,
  /** OpenBMC: the system reports Off during a power-off, while the chassis still has power. */
  OPENBMC_EARLY_OFF,
  /** OpenBMC that was built with a manager ID other than {@code bmc}. */
  RENAMED_MANAGER,
  /** Fails requests on persistent connections. */
  REFUSES_KEEP_ALIVE,
  /** Fails requests with {@code Accept-Encoding: identity}. */
  REFUSES_IDENTITY_ENCODING,
  /** The extended information of an error is an object instead of a list. */
  ERROR_INFO_IS_OBJECT,
  /** Answers a power command with 202 and a task. */
  ANSWERS_WITH_TASK,
  /** Sends chunked responses. */
  CHUNKED,
  /** Redirects to paths that end with a slash. */
  REDIRECTS,
  /** Lists a second system, which is off. */
  SECOND_SYSTEM,
  /** Lists a second system on a second page. */
  SECOND_PAGE,
  /** The account may only read. */
  READ_ONLY,
  /** Accepts power commands and does nothing. */
  IGNORES_COMMANDS,
  /** Answers power commands with 503. */
  BUSY_FOR_COMMANDS,
  /** Executes a change, but closes the connection without a response. */
  DROPS_RESPONSE
}

package ha.membership.agreement;

/**
 * Rules left out on purpose, so that a simulator can prove that it notices. All false in
 * production. What settings, disks or messages can break is broken there, not here.
 */
public enum Unsafe {
  /** Lead alone after a boot without a last-man record. */
  IGNORE_LAST_MAN,
  /** Keep the last-man record when both are together again. */
  KEEP_LAST_MAN,
  /** Act whatever the leases say. */
  IGNORE_LEASE,
  /** Do not wait until the leases of those excluded have run out. */
  SKIP_LEASE_WAIT,
  /** Promise one term to several. */
  FORGET_PROMISES,
  /** Commit what the leader alone has on its disk. */
  COMMIT_ALONE,
  /** Fence the peer although this life never was in a term with it. */
  FENCE_WHEN_FRESH,
  /** Let a life that the record calls lost or off take part again. */
  WELCOME_THE_DEAD,
  /** Use a last-man record found at startup without reading the peer's power. */
  TRUST_RESTORED_LAST_MAN,
  /** Keep the short default fence delay and turns of format 4. */
  SHORT_FENCE_DELAY,
  /** Keep the leadership although only another member can fence. */
  NEVER_HAND_OVER
}

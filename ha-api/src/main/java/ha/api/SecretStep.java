package ha.api;

import ha.model.DeviceId;

/**
 * One node's step in a cluster-wide change of a secret. A {@code letter} is a secret that is
 * encrypted with the recipient's {@link NodeSecrets#letterbox}, so only that daemon can read it.
 */
public sealed interface SecretStep {
  /** Return the key for encrypting letters. */
  record Look() implements SecretStep {}

  /** List the accepted cluster keys. Refused if this node cannot change them. */
  record LookAtKeys() implements SecretStep {}

  /** Accept an additional cluster key. */
  record AcceptKey(String letter) implements SecretStep {}

  /** Start encrypting with the newly accepted key. */
  record SealWithKey(String key) implements SecretStep {}

  /** Delete all other keys. */
  record KeepOnlyKey(String key) implements SecretStep {}

  /**
   * Store a new password of a fence device in addition to the current one.
   *
   * @param alone refuse if another device shares the password file
   */
  record ProposePassword(DeviceId device, String letter, boolean alone) implements SecretStep {}

  /** Test the login to the device with the new password. */
  record TryPassword(DeviceId device) implements SecretStep {}

  /** Log in with the current password, and set the new one on the device. */
  record ChangeAtDevice(DeviceId device) implements SecretStep {}

  /** Use the new password from now on. */
  record TakePassword(DeviceId device) implements SecretStep {}

  /** Delete the new password. */
  record DropPassword(DeviceId device) implements SecretStep {}

  /** Send a test mail with the {@link MailSetup} in the letter. */
  record TryMail(String letter, String cluster, String author) implements SecretStep {}

  /** Store the password and the certificates of the {@link MailSetup} in the letter. */
  record StoreMail(String letter) implements SecretStep {}
}

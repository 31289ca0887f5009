package ha.model.vm;

/** The values of the key {@code firmware}. */
public enum BootFirmware {
  BIOS,
  UEFI
}

package ha.agents.libvirt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** A disk whose boot sector counts its boots, and powers off when the power button is pressed. */
record GuestDisk(Path file) {
  private static final int BOOTS = 0x100;
  private static final String CODE =
      "31c0" // xor ax, ax
          + "8ec0" // mov es, ax
          + "8ed8" // mov ds, ax
          + "ba0206b80001ef" // enable the power button at ACPI port 0x602
          + "fe06007d" // inc byte [BOOTS]
          + "b80103bb007cb90100ba8000cd13" // write this sector back through the BIOS
          + "fbf4" // wait: sti; hlt
          + "ba0006edf6c401" // test the power button's bit at port 0x600
          + "74f5" // jz wait
          + "ba0406b80020ef" // power off at port 0x604
          + "f4";

  /** Without {@code obeysButton}, the guest never enables the power button. */
  static GuestDisk create(Path file, boolean obeysButton) throws IOException {
    byte[] disk = new byte[1 << 20];
    byte[] code =
        HexFormat.of().parseHex(obeysButton ? CODE : CODE.replace("b80001ef", "b80000ef"));
    System.arraycopy(code, 0, disk, 0, code.length);
    disk[510] = 0x55;
    disk[511] = (byte) 0xaa;
    Files.write(file, disk);
    LibvirtHost.giveToDaemon(file);
    return new GuestDisk(file);
  }

  /** Makes the guest start an ib700 watchdog with a timeout of 2 s, which it never resets. */
  void armWatchdog() throws IOException {
    byte[] disk = Files.readAllBytes(file);
    // mov dx, 0x443; mov al, 14; out dx, al
    byte[] code = HexFormat.of().parseHex("ba4304b00eee" + CODE);
    System.arraycopy(code, 0, disk, 0, code.length);
    Files.write(file, disk);
  }

  int boots() throws IOException {
    return Files.readAllBytes(file)[BOOTS];
  }
}

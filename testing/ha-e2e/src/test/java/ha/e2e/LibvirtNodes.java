package ha.e2e;

import ha.testing.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/** Gives each node a real libvirtd and sshd in its own namespaces, and provides a tiny guest. */
record LibvirtNodes(Site site) {
  /**
   * A boot sector that returns its serial input with swapped case, unlike a terminal's echo. It
   * prints its keyboard input, and makes each character's code the red part of the background.
   */
  private static final String GUEST =
      "ba0206b80001ef" // enable the ACPI power button
          + "ba0006edf6c401753b" // loop: if the button was pressed, jump to off
          + "bafd03eca801750a" // if COM1 has input, jump to echo
          + "b401cd167511" // if a key was pressed, jump to key
          + "fbf4ebe5" // sti; hlt; jump to loop
          + "baf803ec3c4172023420eeebd8" // echo: read; from 'A' up, flip 0x20; write; jump to loop
          + "b400cd1650b40e31dbcd105a" // key: read; print
          + "88d680e63f31c931dbb81010cd10ebbc" // set color 0; jump to loop
          + "ba0406b80020eff4"; // off: power off

  /** The guest's code, padded to this size. */
  private static byte[] bootCode(int bytes) {
    byte[] code = Arrays.copyOf(HexFormat.of().parseHex(GUEST), bytes);
    code[510] = 0x55;
    code[511] = (byte) 0xaa;
    return code;
  }

  static void requireTools() {
    Needs.root();
    Needs.program(Path.of("/usr/sbin/libvirtd"), "libvirt-daemon");
    Needs.program(Path.of("/usr/bin/virsh"), "libvirt-clients");
    Needs.program(Path.of("/usr/bin/qemu-system-x86_64"), "qemu-system-x86");
    Needs.program(Path.of("/usr/sbin/sshd"), "openssh-server");
  }

  private Path file(String name) {
    return site.root().resolve(name);
  }

  /** The command that must precede the command of this node's daemon. */
  List<String> launcher(String node) {
    try {
      configureSsh(node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.of("src/test/scripts/libvirt-node", site.root().toString(), node);
  }

  private void configureSsh(String node) throws IOException {
    Path key = file("ssh-key");
    if (!Files.exists(key)) {
      Tool.mustRun("", "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString());
      Files.writeString(file("known_hosts"), "* " + Files.readString(file("ssh-key.pub")));
    }
    int port = ServerPorts.next(Site.WEB_ADDRESS);
    Files.writeString(
        file("sshd_config-" + node),
        """
        ListenAddress %s:%d
        HostKey %s
        AuthorizedKeysFile %<s.pub
        AuthenticationMethods publickey
        KexAlgorithms curve25519-sha256
        StrictModes no
        """
            .formatted(Site.WEB_ADDRESS, port, key));
    Files.writeString(
        file("ssh_config"),
        """
        Host %s
          HostName %s
          Port %d
          IdentityFile %s
          UserKnownHostsFile %s
        """
            .formatted(node, Site.WEB_ADDRESS, port, key, file("known_hosts")),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  boolean areReady() {
    return site.nodes().stream().allMatch(node -> Files.exists(file("ready-" + node)));
  }

  /** Returns the resource. Its disk bypasses libvirt, which would not migrate a local file. */
  String createGuest() throws IOException {
    return """
    guest:
      agent: libvirt
      live-migration: true
      with:
        definition: |
          <domain type='qemu'>
            <name>guest</name>
            <uuid>%s</uuid>
            <memory unit='MiB'>64</memory>
            <vcpu>1</vcpu>
            <os><type arch='x86_64' machine='pc'>hvm</type></os>
            <features><acpi/></features>
            <devices>
              <console type='pty'><target type='serial'/></console>
              <graphics type='vnc'><listen type='socket'/></graphics>
              <video><model type='vga' vram='4096'/></video>
              <controller type='usb' model='none'/>
              <memballoon model='none'/>
            </devices>
            <commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'>
              <arg value='-drive'/><arg value='if=ide,format=raw,file.locking=off,file=%s'/>
            </commandline>
          </domain>
    """
        .formatted(UUID.randomUUID(), Files.write(file("guest.img"), bootCode(1 << 20)))
        .indent(2);
  }
}

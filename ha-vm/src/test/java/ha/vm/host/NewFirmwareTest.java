package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.FirmwareVolume;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates firmware state with the real tools. A file stands for the device. */
@NeedsPackages
final class NewFirmwareTest {
  private final StorageTools tools =
      new StorageTools(new LocalStorageHost(CommandRunner.system(CommandJournal.none()), ""));

  @TempDir private Path directory;

  @BeforeAll
  static void needsTheTools() {
    Needs.that(
        Stream.of(FirmwarePackage.OVMF, FirmwarePackage.SWTPM_TOOLS)
            .allMatch(needed -> Files.exists(Path.of(needed.file()))),
        "install ovmf and swtpm-tools");
  }

  @Test
  void aNewTpmToleratesThirtyTwoPowerLosses() throws Exception {
    Path tpm = create(FirmwareVolume.TPM, FirmwareVolume.TPM.bytes());
    Path socket = directory.resolve("socket");
    tools.run(
        "swtpm",
        "socket",
        "--tpm2",
        "--daemon",
        "--terminate",
        "--flags=not-need-init,startup-clear",
        "--tpmstate=backend-uri=file://" + tpm,
        "--server=type=unixio,path=" + socket);
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      // TPM2_GetCapability for TPM_PT_LOCKOUT_COUNTER and TPM_PT_MAX_AUTH_FAIL
      channel.write(
          ByteBuffer.wrap(HexFormat.of().parseHex("8001000000160000017a000000060000020e00000002")));
      assertThat(HexFormat.of().formatHex(Channels.newInputStream(channel).readNBytes(35)))
          .endsWith("0000020e00000000" + "0000020f00000020");
    }
  }

  @Test
  void onlySecureBootGetsCertificates() throws Exception {
    String certificate = "Microsoft Corporation UEFI CA 2011";
    assertThat(create(FirmwareVolume.SECURE_BOOT, FirmwareVolume.NVRAM_BYTES))
        .hasSize(FirmwareVolume.NVRAM_BYTES)
        .content(StandardCharsets.ISO_8859_1)
        .contains(certificate);
    assertThat(create(FirmwareVolume.UEFI, FirmwareVolume.NVRAM_BYTES))
        .content(StandardCharsets.ISO_8859_1)
        .contains("_FVH")
        .doesNotContain(certificate);
  }

  @Test
  void refusesADeviceOfAnotherSize() {
    assertThatThrownBy(() -> create(FirmwareVolume.UEFI, 1 << 20))
        .hasMessageContaining("does not have the size of OVMF's variables");
  }

  private Path create(FirmwareVolume firmware, long bytes) throws Exception {
    Path device = Files.write(directory.resolve(firmware.deviceName()), new byte[(int) bytes]);
    NewFirmware.write(tools, firmware, device.toString());
    return device;
  }
}

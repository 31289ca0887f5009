package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.api.job.ImageList;
import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.vm.LibraryImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl image}. */
public record ImageCommands(Context context) {

  public CommandLine group() {
    return CommandGroup.of(
        "image",
        "Keep ISOs and disk images on all servers, to use them by name.",
        "use the subcommand 'add', 'list' or 'remove'",
        new AddImageCommand(),
        new ListImagesCommand(),
        new RemoveImageCommand());
  }

  /**
   * The name of a library image, or else an absolute path. A local file of that name has priority,
   * unless the library has the same content.
   */
  static String nameOrPath(Context context, Path given) {
    String text = given.toString();
    boolean inLibrary =
        LibraryImage.isName(text)
            && new Session(context)
                .attempt(Endpoints.IMAGES).done().stream()
                    .flatMap(library -> library.images().stream())
                    .anyMatch(image -> image.name().equals(text) && !differs(given, image));
    return inLibrary ? text : given.toAbsolutePath().normalize().toString();
  }

  /** True if the file exists and is not the one that was added to the library. */
  private static boolean differs(Path file, ImageList.ListedImage image) {
    try (var content = new DigestInputStream(Files.newInputStream(file), Sha256.digest())) {
      if (Files.size(file) != image.bytes()) {
        return true;
      }
      content.transferTo(OutputStream.nullOutputStream());
      return !HexFormat.of().formatHex(content.getMessageDigest().digest()).equals(image.sha256());
    } catch (IOException e) {
      return Files.isRegularFile(file);
    }
  }

  @Command(
      name = "add",
      description =
          "Copy a file of this node to the library on all servers, and verify the copies.",
      footer = {"%nExample:", "  hactl image add debian-13-netinst.iso"})
  final class AddImageCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(
        paramLabel = "FILE",
        description = "ISO or disk image. The file itself is not changed.")
    private Path file = Path.of("");

    @Option(
        names = "--name",
        paramLabel = "NAME",
        description =
            "Name in the library (default: the file name). It must end in the format: .iso, .qcow2,"
                + " .raw, .vmdk, .vhdx, .vhd or .vdi.")
    private @Nullable String name;

    @Option(
        names = "--sha256",
        paramLabel = "CHECKSUM",
        description = "Refuse the file unless it has this checksum.")
    private @Nullable String sha256;

    @Option(
        names = "--no-ssh-setup",
        description = "Do not set up SSH between the nodes. The copy needs a login as root.")
    private boolean noSshSetup;

    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .run(
              new VolumeRequest.AddImage(
                  name != null ? name : String.valueOf(file.getFileName()),
                  new Session(context).here(),
                  Optional.of(file.toAbsolutePath().normalize().toString()),
                  Optional.empty(),
                  Optional.ofNullable(sha256),
                  !noSshSetup));
    }
  }

  @Command(name = "list", description = "List the images, their copies and the VMs that use them.")
  final class ListImagesCommand implements Callable<Integer> {
    @Override
    public Integer call() {
      List<ImageList.ListedImage> images = new Session(context).ask(Endpoints.IMAGES).images();
      context.show(images, page -> list(page, images));
      return ExitCode.OK;
    }
  }

  private void list(Page page, List<ImageList.ListedImage> images) {
    if (images.isEmpty()) {
      page.remark("The library has no images. To add one, run: hactl image add FILE");
      return;
    }
    Table table = new Table(Table.KEEP, 2, Table.KEEP, 3, 1, 0);
    table.row(
        Stream.of("IMAGE", "SIZE", "COPIES", "USED BY", "ADDED", "SHA-256")
            .map(title -> Line.of(Tone.FAINT, title))
            .toArray(Line[]::new));
    for (ImageList.ListedImage image : images) {
      table.row(
          Line.of(Tone.STRONG, image.name()),
          Line.of(Sizes.rounded(image.bytes())),
          image.missing().isEmpty()
              ? Line.of(Phrases.list(image.copies()))
              : Line.of(Tone.WARNING, "missing on " + Phrases.list(image.missing())),
          Line.of(image.usedBy().isEmpty() ? "-" : Phrases.list(image.usedBy())),
          Line.of(Times.ago(image.added(), context.now())),
          Line.of(context.wide() ? image.sha256() : image.sha256().substring(0, 12)));
    }
    table.onto(page, 0);
  }

  @Command(
      name = "remove",
      description = {
        "Delete an image on all servers, unless it is in a VM's CD drive.",
        "Disks that were created from the image do not need it."
      })
  final class RemoveImageCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Name of the image.")
    private String name = "";

    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .runConfirmed(
              new VolumeRequest.RemoveImage(name),
              "Delete the image " + name + "?",
              "This deletes "
                  + name
                  + " on all servers. Disks that were created from it do not need it.");
    }
  }
}

package ha.vm.image;

import ha.api.job.ImageList;
import ha.host.domain.RunningVm;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.job.ImageDetail;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The images in the cluster state, with the VMs and jobs that use them. */
public record ImageLibrary(Definitions definitions, ClusterRecord record) {

  public ImageList list() {
    return new ImageList(
        record.images().stream().filter(image -> !image.removed()).map(this::listed).toList(),
        ImageList.MAX_UPLOAD_BYTES);
  }

  private ImageList.ListedImage listed(LibraryImage image) {
    return new ImageList.ListedImage(
        image.name(),
        LibraryImage.format(image.name()),
        image.bytes(),
        image.sha256(),
        image.added(),
        image.author(),
        copies(image),
        definitions.servers().stream().filter(node -> !image.copies().contains(node)).toList(),
        users(image.name()));
  }

  /** Omits the nodes that have been removed from the cluster. */
  public List<NodeName> copies(LibraryImage image) {
    return definitions.servers().stream().filter(image.copies()::contains).toList();
  }

  /** The VMs that have the image in their CD drive, or will copy it to a new disk. */
  public List<ResourceId> users(String name) {
    String path = LibraryImage.resolve(name);
    SortedSet<ResourceId> users = new TreeSet<>();
    definitions
        .vms()
        .forEach((vm, spec) -> {
          if (needs(vm, spec, path)
              || record.vm(vm).filter(known -> needs(vm, known.spec(), path)).isPresent()
              || isInDrive(vm, path)) {
            users.add(vm);
          }
        });
    record
        .activeJobs()
        .flatMap(job -> job.plan().target().stream())
        .filter(vm -> vm.spec().filter(spec -> needs(vm.name(), spec, path)).isPresent())
        .forEach(vm -> users.add(vm.name()));
    definitions.resources().values().stream()
        .flatMap(resource -> resource.primitives().stream())
        .filter(resource ->
            Stream.of("definition", "config")
                .flatMap(key -> AttributeSet.first(resource.parameters(), key).stream())
                .anyMatch(text -> text.contains(path)))
        .forEach(resource -> users.add(resource.id()));
    return List.copyOf(users);
  }

  private boolean needs(ResourceId vm, VmSpec spec, String path) {
    return spec.iso().equals(Optional.of(path))
        || spec.value(VmSpec.RAW).orElse("").contains(path)
        || spec.disks().stream()
            .filter(disk -> record.vm(vm).flatMap(known -> known.disk(disk)).isEmpty())
            .flatMap(disk -> spec.image(disk).stream())
            .anyMatch(image -> LibraryImage.resolve(image).equals(path));
  }

  private boolean isInDrive(ResourceId vm, String path) {
    return record.attributes().values().stream()
        .flatMap(values -> Stream.ofNullable(values.get(RunningVm.attribute(vm))))
        .flatMap(text -> RunningVm.parse(text).stream())
        .anyMatch(guest -> guest.devices().containsValue(path));
  }

  /** The image after the steps of a job on the nodes. */
  LibraryImage after(Job job) {
    ImageDetail detail = ImageDetail.of(job).orElseThrow();
    List<NodeName> nodes = job.plan().steps().get(job.position() - 1).nodes();
    LibraryImage image =
        record
            .image(detail.name())
            .filter(_ -> !detail.adds())
            .orElseGet(() ->
                new LibraryImage(
                    detail.name(),
                    detail.bytes(),
                    detail.checksum(job.result()),
                    job.started(),
                    job.author(),
                    List.of(),
                    detail.setUpSsh(),
                    detail.kind() == JobPlan.JobKind.REMOVE_IMAGE));
    return image.removed()
        ? image.withCopies(copies(image)).withoutCopies(nodes)
        : image.withCopies(Stream.concat(image.copies().stream(), nodes.stream()).toList());
  }
}

package ha.vm.image;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.api.job.ImageList;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.ImageDetail;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.vm.LibraryImage;
import ha.storage.plan.NewVolumes;
import ha.storage.plan.Preflight;
import ha.vm.ssh.SshSteps;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans the jobs of the image library, and checks the images that a VM names. */
public record ImageRequests(JobContext context, Preflight preflight, JobDraft draft) {

  /** The cluster state is sent in one message. */
  private static final int MAX_IMAGES = 200;

  ImageRequests(JobDraft draft) {
    this(draft.context(), new Preflight(draft), draft);
  }

  /** Empty if no node has anything to do now. */
  Optional<JobPlan> plan(VolumeRequest.ImageRequest request) throws Refusal {

    context.locks().requireFree(ImageJobs.LOCK, request.name());
    return switch (request) {
      case VolumeRequest.AddImage add -> Optional.of(add(add));
      case VolumeRequest.RemoveImage remove -> remove(remove.name());
      case VolumeRequest.SyncImage sync -> sync(sync);
    };
  }

  private JobPlan add(VolumeRequest.AddImage request) throws Refusal {
    check(request);
    requireFreeName(request.name());
    NodeName source = request.node();
    long bytes = request.upload().isPresent() ? request.upload().get().bytes() : fileBytes(request);
    Optional<String> uploaded = request.upload().flatMap(VolumeRequest.UploadedFile::id);
    if (uploaded.isEmpty()) {
      requireSpace(source, request.name(), bytes);
    }
    List<NodeName> others =
        context.definitions().servers().stream().filter(node -> !node.equals(source)).toList();
    Optional<NodeName> peer = others.stream().filter(context.members()::contains).findFirst();
    others.stream()
        .filter(node -> !context.members().contains(node))
        .forEach(node ->
            draft.warnings.add(node + " is offline, and copies the image when it returns."));
    List<NodeName> nodes = Stream.concat(Stream.of(source), peer.stream()).sorted().toList();
    ResourceId subject = new ResourceId(request.name());
    PlanBuilder job =
        new PlanBuilder(subject).add(SshSteps.between(subject, nodes, request.setUpSsh()));
    job.on(List.of(source), JobAction.STORE_IMAGE);
    if (peer.isPresent()) {
      requireSpace(peer.get(), request.name(), bytes);
      job.on(List.of(peer.get()), JobAction.FETCH_IMAGE);
    }
    return published(
        job,
        nodes,
        new ImageDetail(
            JobPlan.JobKind.ADD_IMAGE,
            request.name(),
            uploaded.orElseGet(() -> newFileId(request.name())),
            request.path(),
            bytes,
            request.sha256().map(digits -> digits.toLowerCase(Locale.ROOT)),
            addresses(nodes),
            request.setUpSsh()));
  }

  private void check(VolumeRequest.AddImage request) throws Refusal {
    if (!LibraryImage.isName(request.name())) {
      throw Refusal.invalid(
          "'" + request.name() + "' is not a valid name for an image",
          request.name().endsWith(".ova")
              ? "import an OVA file with hactl vm import"
              : "use at most 95 letters, digits and ._- followed by the format: .iso, .qcow2, .raw,"
                  + " .vmdk, .vhdx, .vhd or .vdi. Ubuntu's .img files are qcow2");
    }
    if (!request.sha256().stream().allMatch(digits -> digits.matches("\\p{XDigit}{64}"))) {
      throw Refusal.invalid(
          "the SHA-256 checksum must have 64 hexadecimal digits", "copy it from the download page");
    }
    if (!context.definitions().servers().contains(request.node())) {
      throw Refusal.invalid(
          request.node() + " is not a server, so it stores no images",
          "add the image on " + Phrases.any(context.definitions().servers()));
    }
    if (request.path().isPresent() == request.upload().isPresent()
        || !request.path().stream().allMatch(path -> path.startsWith("/"))) {
      throw Refusal.invalid(
          "an image needs either an absolute path or an upload", "use hactl image add FILE");
    }
    if (request.upload().isPresent()) {
      check(request.upload().get());
    }
  }

  private void check(VolumeRequest.UploadedFile upload) throws Refusal {
    if (upload.bytes() <= 0) {
      throw Refusal.invalid("the file is empty", "choose another file");
    }
    if (upload.bytes() > ImageList.MAX_UPLOAD_BYTES) {
      throw new Refusal(
          RequestError.REQUEST_TOO_LARGE,
          "the file is larger than the upload limit of "
              + Sizes.rounded(ImageList.MAX_UPLOAD_BYTES),
          Fix.hactl("image", "add", "FILE").after("copy the file to a server, and run"));
    }
    if (!upload.id().map(ImageFiles::isFileId).orElse(draft.isDryRun())) {
      throw Refusal.invalid("the upload has no valid ID", "send the file to /v1/images/upload");
    }
  }

  private void requireFreeName(String name) throws Refusal {
    Optional<LibraryImage> old = context.record().image(name);
    if (old.isPresent() && !(old.get().removed() && library().copies(old.get()).isEmpty())) {
      throw new Refusal(
          VolumeError.IMAGE_EXISTS,
          old.get().removed()
              ? "the removed image %s is still stored on %s"
                  .formatted(name, Phrases.all(library().copies(old.get())))
              : "the library already has an image named " + name,
          Fix.advice("choose another name"));
    }
    if (context.record().images().size() >= MAX_IMAGES) {
      throw Refusal.invalid(
          "the library already has " + MAX_IMAGES + " images", "remove an unused image first");
    }
  }

  private long fileBytes(VolumeRequest.AddImage request) throws Refusal {
    VmHost.InspectedImage file =
        facts(request.node())
            .file()
            .orElse(new VmHost.InspectedImage(0, Optional.of("it was not checked")));
    if (file.obstacle().isPresent()) {
      throw new Refusal(
          VolumeError.VM_SOURCE_UNUSABLE,
          "%s on %s cannot be added as %s, because %s"
              .formatted(
                  request.path().orElseThrow(),
                  request.node(),
                  request.name(),
                  file.obstacle().get()),
          Fix.advice("check the path, and that the extension of the name is the file's format"));
    }
    file.warning().ifPresent(draft.warnings::add);
    return file.bytes();
  }

  private Optional<JobPlan> remove(String name) throws Refusal {
    LibraryImage image = existing(name);
    List<ResourceId> users = library().users(name);
    if (!users.isEmpty()) {
      throw new Refusal(
          VolumeError.IMAGE_IN_USE,
          name + " is in use by " + Phrases.all(users),
          isIso(name)
              ? Fix.hactl("vm", "cd", "eject", users.getFirst())
              : Fix.advice("wait until the disk has been created from the image"));
    }
    List<NodeName> copies = library().copies(image);
    List<NodeName> online = context.online(copies);
    for (NodeName node : online) {
      preflight.host(node);
    }
    copies.stream()
        .filter(node -> !online.contains(node))
        .forEach(node ->
            draft.warnings.add(node + " is offline, and deletes its copy when it returns."));
    // From now on, no VM can start to use the image.
    record(image.withCopies(copies).asRemoved());
    return online.isEmpty() ? Optional.empty() : Optional.of(deletion(image, online));
  }

  private JobPlan deletion(LibraryImage image, List<NodeName> nodes) {
    return new PlanBuilder(new ResourceId(image.name()))
        .on(nodes, JobAction.DELETE_IMAGE)
        .byLeader(JobAction.RECORD_IMAGE)
        .plan(JobPlan.JobKind.REMOVE_IMAGE, List.of())
        .with(detail(JobPlan.JobKind.REMOVE_IMAGE, image, new TreeMap<>()));
  }

  /** Every step can be undone, because no VM can use a copy before it is recorded. */
  private static JobPlan published(PlanBuilder job, List<NodeName> nodes, ImageDetail detail) {
    return job.on(nodes, JobAction.PUBLISH_IMAGE)
        .byLeader(JobAction.RECORD_IMAGE)
        .undoneBy(
            List.of(new JobStep(JobAction.DISCARD_IMAGE, new ResourceId(detail.name()), nodes)))
        .plan(detail.kind(), List.of())
        .with(detail);
  }

  private Optional<JobPlan> sync(VolumeRequest.SyncImage request) throws Refusal {
    NodeName node = request.node();
    LibraryImage image = context.record().image(request.name()).orElse(null);
    if (image == null) {
      return Optional.empty();
    }
    preflight.host(node);
    boolean recorded = image.copies().contains(node);
    if (image.removed()) {
      return recorded ? Optional.of(deletion(image, List.of(node))) : Optional.empty();
    }
    if (recorded && !request.present()) {
      record(image.withoutCopies(List.of(node)));
    }
    return recorded ? Optional.empty() : Optional.of(copy(image, node, request.present()));
  }

  /** Without a source, the node verifies the file that it already has. */
  private JobPlan copy(LibraryImage image, NodeName node, boolean present) throws Refusal {
    Optional<NodeName> source =
        library().copies(image).stream().filter(context.members()::contains).findFirst();
    if (!present && source.isEmpty()) {
      throw busy("no online node has " + image.name());
    } else if (!present) {
      requireSpace(node, image.name(), image.bytes());
    }
    List<NodeName> nodes = Stream.concat(Stream.of(node), source.stream()).sorted().toList();
    ResourceId subject = new ResourceId(image.name());
    PlanBuilder job =
        new PlanBuilder(subject).add(SshSteps.between(subject, nodes, image.setUpSsh()));
    job.on(List.of(node), JobAction.FETCH_IMAGE);
    return published(
        job, List.of(node), detail(JobPlan.JobKind.SYNC_IMAGE, image, addresses(nodes)));
  }

  private ImageDetail detail(
      JobPlan.JobKind kind, LibraryImage image, SortedMap<NodeName, String> addresses) {
    return new ImageDetail(
        kind,
        image.name(),
        newFileId(image.name()),
        Optional.empty(),
        image.bytes(),
        Optional.of(image.sha256()),
        addresses,
        image.setUpSsh());
  }

  /** Does nothing for a path. An ISO must be on all of the nodes, and a disk image on one. */
  public void requireUsable(String nameOrPath, boolean asCd, List<NodeName> nodes) throws Refusal {
    if (!LibraryImage.isName(nameOrPath)) {
      return;
    }
    if (context.record().image(nameOrPath).isEmpty()) {
      context.locks().requireFree(ImageJobs.LOCK, nameOrPath);
    }
    LibraryImage image = existing(nameOrPath);
    if (isIso(image.name()) != asCd) {
      throw Refusal.invalid(
          image.name() + (asCd ? " is a disk image, not an ISO" : " is an ISO, not a disk image"),
          "use an ISO for the CD drive, and a disk image for a disk");
    }
    List<NodeName> missing = nodes.stream().filter(node -> !image.copies().contains(node)).toList();
    if (asCd ? !missing.isEmpty() : missing.equals(nodes)) {
      throw busy(image.name() + " has not been copied to " + Phrases.all(missing) + " yet");
    }
  }

  private LibraryImage existing(String name) throws Refusal {
    return context
        .record()
        .image(name)
        .filter(image -> !image.removed())
        .orElseThrow(() ->
            new Refusal(
                VolumeError.NO_SUCH_IMAGE,
                "the library has no image named '" + name + "'",
                Fix.hactl("image", "list")));
  }

  private void requireSpace(NodeName node, String name, long bytes) throws Refusal {
    long free = facts(node).freeBytes();
    if (bytes > free) {
      throw new Refusal(
          VolumeError.IMAGE_NO_SPACE,
          "%s needs %s, but %s has only %s for images in %s"
              .formatted(
                  name, Sizes.rounded(bytes), node, Sizes.rounded(free), LibraryImage.DIRECTORY),
          Fix.advice("remove unused images, or enlarge that file system"));
    }
  }

  private HostInventory.LibraryFacts facts(NodeName node) throws Refusal {
    return preflight
        .host(node)
        .library()
        .orElseThrow(() -> busy(node + " has not reported its image library"));
  }

  /** Those of the last link, which also replicates the disks by default. */
  private SortedMap<NodeName, String> addresses(List<NodeName> nodes) throws Refusal {
    SortedMap<NodeName, String> addresses = new TreeMap<>();
    if (nodes.size() > 1) {
      for (NodeName node : nodes) {
        addresses.put(node, NewVolumes.address(preflight.host(node), Optional.empty()));
      }
    }
    return addresses;
  }

  private String newFileId(String name) {
    return ImageFiles.fileId(name + context.at());
  }

  private void record(LibraryImage image) {
    draft.entries.add(LedgerEntry.ImageChanged.to(context.at(), image));
  }

  private ImageLibrary library() {
    return new ImageLibrary(context.definitions(), context.record());
  }

  private static boolean isIso(String name) {
    return LibraryImage.format(name).equals(LibraryImage.ISO);
  }

  static Refusal busy(String message) {
    return new Refusal(VolumeError.IMAGE_BUSY, message, Fix.hactl("jobs"));
  }
}

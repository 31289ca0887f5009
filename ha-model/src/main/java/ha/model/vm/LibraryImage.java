package ha.model.vm;

import ha.model.NodeName;
import java.time.Instant;
import java.util.List;

/**
 * An ISO or a disk image in the cluster's image library.
 *
 * @param name the file name, whose extension is the format
 * @param copies the nodes that have stored the file and verified its checksum
 * @param setUpSsh whether a job may set up SSH to copy the file to a further node
 * @param removed true if only the copies on offline nodes remain to be deleted
 */
public record LibraryImage(
    String name,
    long bytes,
    String sha256,
    Instant added,
    String author,
    List<NodeName> copies,
    boolean setUpSsh,
    boolean removed) {

  /** The same on every node, because a migrating VM keeps the path of its CD. */
  public static final String DIRECTORY = "/var/lib/ha-images";

  public static final String ISO = "iso";

  /** The regular expression for a name, which needs no quoting in a shell or a VM definition. */
  public static final String NAME = "[A-Za-z0-9][\\w.-]{0,94}\\.(?:iso|raw|qcow2|vmdk|vhdx?|vdi)";

  public LibraryImage {
    copies = copies.stream().distinct().sorted().toList();
  }

  public static boolean isName(String text) {
    return text.matches(NAME);
  }

  /** The file of an image's name. Any other text is returned as it is. */
  public static String resolve(String nameOrPath) {
    return isName(nameOrPath) ? DIRECTORY + "/" + nameOrPath : nameOrPath;
  }

  /** The extension of a valid name. */
  public static String format(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  public LibraryImage withCopies(List<NodeName> nodes) {
    return new LibraryImage(name, bytes, sha256, added, author, nodes, setUpSsh, removed);
  }

  public LibraryImage withoutCopies(List<NodeName> nodes) {
    return withCopies(copies.stream().filter(node -> !nodes.contains(node)).toList());
  }

  public LibraryImage asRemoved() {
    return new LibraryImage(name, bytes, sha256, added, author, copies, setUpSsh, true);
  }
}

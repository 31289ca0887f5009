package ha.host;

import java.util.List;

/** Reads the disk itself, whereas lsblk reports udev's records, which may be outdated. */
public final class DiskSignatures {
  private DiskSignatures() {}

  /** The types of the file systems, partition tables and other signatures; empty if it is blank. */
  public static ToolQuery<List<String>> of(String disk) {
    return ToolQuery.lines(List.of("wipefs", "--noheadings", "--output=TYPE", disk))
        .map(types -> types.stream().map(String::strip).distinct().toList());
  }
}

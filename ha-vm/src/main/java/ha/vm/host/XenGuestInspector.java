package ha.vm.host;

import ha.agents.xen.XenDefinition;
import ha.api.job.XenGuestFacts;
import ha.api.job.XenGuestFacts.GuestFile;
import ha.api.job.XenGuestFacts.XenGuestQuery;
import ha.host.ToolText;
import ha.host.xen.XenDriver;
import ha.model.vm.XlSettings;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the definition, the files and the running guest of a Xen VM that is to be converted. */
record XenGuestInspector(StorageTools tools, XenGuestQuery query) {
  private static final Pattern MAC = Pattern.compile("\"mac\" *: *\"([0-9a-f:]{17})\"");

  XenGuestFacts inspect() throws IOException, InterruptedException {
    Optional<XenDefinition> definition =
        (query.file().isPresent() ? tools.host().read(query.file().get()) : query.definition())
            .map(XenDefinition::new)
            // Any other file could have secrets.
            .filter(found ->
                XlSettings.read(found.text()).value("name").equals(Optional.of(query.name()))
                    && !found.hasPassword());
    SortedMap<String, GuestFile> files = new TreeMap<>();
    for (String path : definition.map(XenDefinition::writableDisks).orElse(List.of())) {
      if (path.startsWith("/")
          && tools.succeeds("test", "-f", path)
          && !tools.succeeds("test", "-L", path)) {
        String[] sizes = tools.query("stat", "-c", "%s %b %B", path).strip().split(" ", 3);
        files.put(
            path,
            new GuestFile(
                Long.parseLong(sizes[0]), Long.parseLong(sizes[1]) * Long.parseLong(sizes[2])));
      }
    }
    List<String> macs =
        tools.query(XenDriver.XL.find(query.name())).isEmpty()
            ? List.of()
            : ToolText.found(MAC, tools.query(XenDriver.XL.json(query.name()))).toList();
    return new XenGuestFacts(definition.map(XenDefinition::text), macs, files);
  }
}

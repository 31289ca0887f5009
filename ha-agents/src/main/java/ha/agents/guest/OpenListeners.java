package ha.agents.guest;

import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.agents.xen.XenDefinition;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.vm.XlSettings;
import ha.model.xml.XmlTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the screens and consoles of a VM that other hosts can use without any login. */
public final class OpenListeners {
  public static final String FIX =
      "remove the listener, or bind it to 127.0.0.1, and use the web console or hactl vm console";

  private static final Set<String> SERVER_OPTIONS =
      Set.of("vnc", "serial", "monitor", "qmp", "gdb", "spice", "chardev");

  private OpenListeners() {}

  /** For the inline definitions. The job of a typed VM has its own warning. */
  public static List<String> warnings(Definitions definitions) {
    return warnings(
        ConfiguredVm.all(definitions).stream()
            .filter(vm -> vm.parameter(VmParameters.DEFINITION).isPresent())
            .toList());
  }

  public static List<String> warnings(List<ConfiguredVm> vms) {
    return vms.stream()
        .flatMap(vm -> vm.definition().flatMap(text -> warning(vm.name(), text)).stream())
        .toList();
  }

  public static Optional<String> warning(ResourceId name, VmDefinition vm) {
    List<String> open =
        vm instanceof XenDefinition
            ? ofXen(XlSettings.read(vm.text()))
            : ofLibvirt(XmlTree.parseEditable(vm.text()));
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s offers its %s to the network, without the cluster's login"
                .formatted(name, Phrases.all(open.stream().distinct().toList())));
  }

  private static List<String> ofLibvirt(XmlTree domain) {
    List<String> open = new ArrayList<>();
    for (XmlTree device : domain.first("devices").map(XmlTree::children).orElse(List.of())) {
      if (device.name().equals("graphics")) {
        if (Stream.of(
                device.attribute("listen").stream().toList(),
                device.attributes("listen", "address"),
                device.attributes("listen", "network"))
            .flatMap(List::stream)
            .anyMatch(OpenListeners::isRemote)) {
          open.add("screen");
        }
      } else if (device.all("source").stream()
          .anyMatch(source ->
              source.attribute("mode").equals(Optional.of("bind"))
                  && source.attribute("service").isPresent()
                  && isRemote(source.attribute("host").orElse("")))) {
        open.add(device.name() + " device");
      }
    }
    open.addAll(ofQemu(domain.attributes("qemu:commandline/qemu:arg", "value")));
    return open;
  }

  private static List<String> ofXen(XlSettings xl) {
    List<String> open = new ArrayList<>();
    List<String> screens = new ArrayList<>(xl.options("vfb", "vnclisten"));
    xl.value("vnclisten").filter(_ -> xl.number("vnc").orElse(1L) != 0).ifPresent(screens::add);
    xl.number("spice")
        .filter(on -> on != 0)
        .ifPresent(_ -> screens.add(xl.value("spicehost").orElse("")));
    if (screens.stream().anyMatch(OpenListeners::isRemote)) {
      open.add("screen");
    }
    xl.list("serial").forEach(port -> open.addAll(ofQemu(List.of("-serial", port))));
    Stream.of("", "_hvm", "_pv")
        .forEach(type -> open.addAll(ofQemu(xl.list("device_model_args" + type))));
    return open;
  }

  private static List<String> ofQemu(List<String> arguments) {
    List<String> open = new ArrayList<>();
    for (int i = 1; i < arguments.size(); i++) {
      String option = arguments.get(i - 1).replaceFirst("^--?", "");
      String value = arguments.get(i);
      boolean listens =
          List.of("vnc", "gdb", "spice").contains(option) || value.matches(".*,server(=on)?(,.*)?");
      if (SERVER_OPTIONS.contains(option)
          && listens
          && value.matches(".*(:|port=)\\d+(,.*)?")
          && isRemote(value)) {
        open.add("QEMU " + option + " port");
      }
    }
    return open;
  }

  /** An empty address means all addresses. */
  private static boolean isRemote(String address) {
    return !address.matches("::1|(.*[:=])?(127\\.[\\d.]+|localhost|\\[::1])([:,].*)?");
  }
}

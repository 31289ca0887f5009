package ha.model.definition;

import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Something that the cluster manages. Names of options ({@code stickiness}, {@code
 * migration-threshold}, {@code promoted-max} …) are those of {@link OptionNames}.
 */
public sealed interface ResourceDefinition {
  ResourceId id();

  /** The options (Pacemaker's meta attributes) that are set directly on this resource. */
  List<AttributeSet> options();

  /** The agent parameters that are set directly on this resource. */
  List<AttributeSet> parameters();

  SourcePosition position();

  /** The direct children: a group's members, or the child of a clone or bundle. */
  List<ResourceDefinition> parts();

  /** This resource and all descendants, in configuration order. */
  default List<ResourceDefinition> withParts() {
    List<ResourceDefinition> all = new ArrayList<>();
    all.add(this);
    parts().forEach(part -> all.addAll(part.withParts()));
    return all;
  }

  /** The attribute sets of this resource, excluding those of its children. */
  default List<AttributeSet> sets() {
    return Stream.of(parameters(), options()).flatMap(List::stream).toList();
  }

  /** All primitives in this resource, in configuration order. A primitive contains itself. */
  default List<Primitive> primitives() {
    List<Primitive> all = new ArrayList<>();
    parts().forEach(part -> all.addAll(part.primitives()));
    return all;
  }

  /**
   * Visits each primitive with its parameter sets in order of precedence: its own by priority, then
   * those of its ancestors.
   */
  default void withParameters(BiConsumer<Primitive, List<AttributeSet>> each) {
    List<AttributeSet> own =
        parameters().stream()
            .sorted(Comparator.comparing(AttributeSet::priority).reversed())
            .toList();
    if (this instanceof Primitive primitive) {
      each.accept(primitive, own);
    }
    for (ResourceDefinition part : parts()) {
      part.withParameters((primitive, inner) ->
          each.accept(primitive, Stream.concat(inner.stream(), own.stream()).toList()));
    }
  }

  /**
   * One resource of one agent.
   *
   * @param parameters what the agent is given
   * @param utilization how much of each capacity it needs
   * @param fromTemplate the template its values were taken from, already merged
   */
  record Primitive(
      ResourceId id,
      AgentRef agent,
      List<AttributeSet> parameters,
      List<AttributeSet> options,
      List<AttributeSet> utilization,
      List<OperationDefinition> operations,
      Optional<String> fromTemplate,
      SourcePosition position)
      implements ResourceDefinition {
    public Primitive {
      parameters = List.copyOf(parameters);
      options = List.copyOf(options);
      utilization = List.copyOf(utilization);
      operations = List.copyOf(operations);
    }

    @Override
    public List<ResourceDefinition> parts() {
      return List.of();
    }

    @Override
    public List<AttributeSet> sets() {
      return Stream.concat(
              Stream.of(parameters, options, utilization),
              operations.stream().flatMap(o -> Stream.of(o.options(), o.parameters())))
          .flatMap(List::stream)
          .toList();
    }

    @Override
    public List<Primitive> primitives() {
      return List.of(this);
    }
  }

  /** Resources that run together on one node, started in order and stopped in reverse. */
  record Group(
      ResourceId id,
      List<Primitive> members,
      List<AttributeSet> parameters,
      List<AttributeSet> options,
      SourcePosition position)
      implements ResourceDefinition {
    public Group {
      members = List.copyOf(members);
      parameters = List.copyOf(parameters);
      options = List.copyOf(options);
    }

    @Override
    public List<ResourceDefinition> parts() {
      return List.copyOf(members);
    }
  }

  /**
   * Copies of a primitive or group on several nodes; promotable where the option {@code promotable}
   * is true. References to the child mean the clone.
   */
  record Clone(
      ResourceId id,
      ResourceDefinition child,
      List<AttributeSet> parameters,
      List<AttributeSet> options,
      SourcePosition position)
      implements ResourceDefinition {
    public Clone {
      if (child instanceof Clone) {
        throw new IllegalArgumentException("clone '" + id + "' must not contain another clone");
      }
      parameters = List.copyOf(parameters);
      options = List.copyOf(options);
    }

    @Override
    public List<ResourceDefinition> parts() {
      return List.of(child);
    }
  }

  /**
   * Containers of one image, distributed over the nodes. Each can run an instance of a child
   * resource, which is managed through a connection to the container. References to the child mean
   * its instances.
   *
   * @param network empty if the containers have no network of their own
   */
  record Bundle(
      ResourceId id,
      Container container,
      Optional<Network> network,
      List<Mount> storage,
      Optional<Primitive> child,
      List<AttributeSet> options,
      SourcePosition position)
      implements ResourceDefinition {
    public Bundle {
      storage = List.copyOf(storage);
      options = List.copyOf(options);
    }

    @Override
    public List<ResourceDefinition> parts() {
      return child.<List<ResourceDefinition>>map(List::of).orElse(List.of());
    }

    /** None: its containers have settings of their own. */
    @Override
    public List<AttributeSet> parameters() {
      return List.of();
    }
  }

  /**
   * The containers of a bundle.
   *
   * @param runtime {@code docker}, {@code podman} or {@code rkt}: the agent that runs them
   * @param replicas how many there are, from 1
   * @param replicasPerHost how many there are on one node at most, from 1
   * @param promotedMax how many instances of the child are promoted; zero: it is not promotable
   * @param network the runtime's network, such as {@code host}
   * @param options further arguments for the runtime
   * @param runCommand what is run instead of the image's own command
   */
  record Container(
      String runtime,
      String image,
      int replicas,
      int replicasPerHost,
      int promotedMax,
      Optional<String> network,
      Optional<String> options,
      Optional<String> runCommand) {}

  /**
   * How the containers of a bundle are reached.
   *
   * @param rangeStart address of the first container; each next has the next address
   * @param controlPort where the connection to the container listens
   * @param addHosts whether the containers know each other by name
   */
  record Network(
      Optional<String> rangeStart,
      Optional<String> netmask,
      Optional<String> hostInterface,
      Optional<String> controlPort,
      boolean addHosts,
      List<Port> ports) {
    public Network {
      ports = List.copyOf(ports);
    }

    /** Whether a connection can be made to what runs in the containers. */
    public boolean canBeReached() {
      return rangeStart.isPresent() || controlPort.isPresent();
    }
  }

  /** Maps a host port, or a range such as {@code 80-90}, to the container. */
  record Port(String host, String container) {}

  /**
   * A directory of the host in the containers.
   *
   * @param ownForEach each container has a directory of its own, named after it, in {@code source}
   */
  record Mount(String source, boolean ownForEach, String target, Optional<String> options) {}
}

package ha.model.definition;

import ha.model.ResourceId;
import java.util.SequencedSet;

/**
 * A dependency on something that another resource provides.
 *
 * @param of the dependent resource
 * @param through the parameter that implies it, such as {@code config /srv/xen/web.cfg}
 * @param providers the providing resource, or all candidates if that is ambiguous; shared between
 *     instances and never modified
 * @param promoted whether the provider must be promoted
 */
public record ImpliedDependency(
    ResourceDefinition of, String through, SequencedSet<ResourceId> providers, boolean promoted) {}

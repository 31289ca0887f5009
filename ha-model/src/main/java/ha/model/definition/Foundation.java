package ha.model.definition;

import ha.model.ResourceId;
import java.util.SequencedSet;

/**
 * Something that a resource stands on and that another one provides.
 *
 * @param of what stands on it
 * @param through what says so: {@code config /srv/xen/web.cfg}
 * @param providers the resource that provides it; several where the definitions do not tell which
 *     of them it is. Shared by many foundations, and not changed any more
 * @param promoted whether only a promoted copy provides it
 */
public record Foundation(
    ResourceDefinition of, String through, SequencedSet<ResourceId> providers, boolean promoted) {}

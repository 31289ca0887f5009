package ha.vm.image;

/**
 * The device or file that receives an image.
 *
 * @param blank true if it is known to contain only zeros, so that the image's holes can be skipped
 */
public record CopyTarget(String path, boolean blank) {}

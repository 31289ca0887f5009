package ha.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Computes the SHA-256 of a long stream, with OpenSSL's library if it is installed. The daemon runs
 * without the optimizing compiler, so the JDK's implementation is slower than a disk. Not
 * thread-safe.
 */
public final class StreamSha256 {
  /** SHA256_CTX has 112 bytes. */
  private static final int CONTEXT_BYTES = 256;

  private static final int DIGEST_BYTES = 32;
  private static final Optional<OpenSsl> LIBRARY = load();

  private record OpenSsl(MethodHandle init, MethodHandle update, MethodHandle finish) {}

  private final Optional<OpenSsl> library;
  private final Arena arena = Arena.ofAuto();
  private final MemorySegment context = arena.allocate(CONTEXT_BYTES, Long.BYTES);
  private final MessageDigest fallback;

  public StreamSha256() {
    this(true);
  }

  StreamSha256(boolean useLibrary) {
    library = LIBRARY.filter(_ -> useLibrary);
    library.ifPresent(ssl -> call(ssl.init(), context));
    try {
      fallback = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** Adds the remaining bytes of a direct buffer, and leaves its position unchanged. */
  public void update(ByteBuffer direct) {
    if (library.isPresent()) {
      call(
          library.get().update(),
          context,
          MemorySegment.ofBuffer(direct),
          (long) direct.remaining());
    } else {
      fallback.update(direct.duplicate());
    }
  }

  /** The digest as 64 hexadecimal digits. Call it once. */
  public String finish() {
    if (library.isEmpty()) {
      return HexFormat.of().formatHex(fallback.digest());
    }
    MemorySegment digest = arena.allocate(DIGEST_BYTES);
    call(library.get().finish(), digest, context);
    return HexFormat.of().formatHex(digest.toArray(JAVA_BYTE));
  }

  private static void call(MethodHandle function, Object... arguments) {
    Object result;
    try {
      result = function.invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("OpenSSL's SHA-256 cannot be called", e);
    }
    if (!result.equals(1)) {
      throw new IllegalStateException("OpenSSL's SHA-256 failed");
    }
  }

  // Restricted because a library can crash the process.
  @SuppressWarnings("restricted")
  private static Optional<OpenSsl> load() {
    try {
      SymbolLookup ssl = SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global());
      return Optional.of(
          new OpenSsl(
              link(ssl, "SHA256_Init", ADDRESS),
              link(ssl, "SHA256_Update", ADDRESS, ADDRESS, JAVA_LONG),
              link(ssl, "SHA256_Final", ADDRESS, ADDRESS)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  // Restricted because a wrong signature could crash the process.
  @SuppressWarnings("restricted")
  private static MethodHandle link(SymbolLookup library, String name, MemoryLayout... parameters) {
    return Linker.nativeLinker()
        .downcallHandle(
            library.find(name).orElseThrow(() -> new IllegalArgumentException(name)),
            FunctionDescriptor.of(JAVA_INT, parameters));
  }
}

package ha.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Starts programs with posix_spawn(3). Neither of the JDK's mechanisms suits a daemon. Its {@code
 * jspawnhelper} fails after an update has replaced the Java runtime, and fork(2) gets slower as the
 * process uses more memory.
 */
public final class Spawn {
  private static final String ACTIONS = "posix_spawn_file_actions_";

  /** Checks for the newest required function, which was added in glibc 2.34. */
  private static final boolean POSSIBLE = SystemCall.exists(ACTIONS + "addclosefrom_np");

  private static final Charset ENCODING =
      Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

  /** Room for the structures of spawn.h and sigaction(2); the largest has 336 bytes. */
  private static final int STRUCTURE_BYTES = 1024;

  private static final short SETSIGMASK = 0x08;
  private static final short SETSID = 0x80;
  private static final int SIGCHLD = 17;
  private static final int O_RDONLY = 0;
  private static final int O_WRONLY_CREAT = 0x41;
  private static final int O_TRUNC = 0x200;
  private static final int O_APPEND = 0x400;
  private static final int O_CLOEXEC = 0x80000;
  private static final int EVERYBODY_MAY = 0x1b6;
  private static final int STREAMS = 3;

  private final Arena arena;
  private final MemorySegment actions;
  private final List<Integer> descriptors = new ArrayList<>();
  private OutputStream input = OutputStream.nullOutputStream();
  private InputStream output = InputStream.nullInputStream();
  private InputStream errors = InputStream.nullInputStream();

  /** The C functions. They are linked on first use, and only if all of them exist. */
  private static final class C {
    static final SystemCall INIT = action("init");
    static final SystemCall DESTROY = action("destroy");
    static final SystemCall DUP = action("adddup2", JAVA_INT, JAVA_INT);
    static final SystemCall OPEN = action("addopen", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    static final SystemCall CHDIR = action("addchdir_np", ADDRESS);
    static final SystemCall CLOSE_FROM = action("addclosefrom_np", JAVA_INT);
    static final SystemCall ATTRIBUTES = SystemCall.of("posix_spawnattr_init", ADDRESS);
    static final SystemCall FLAGS = SystemCall.of("posix_spawnattr_setflags", ADDRESS, JAVA_SHORT);
    static final SystemCall SPAWN =
        SystemCall.of("posix_spawnp", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    static final SystemCall PIPE = SystemCall.of("pipe2", ADDRESS, JAVA_INT);
    static final SystemCall CLOSE = SystemCall.of("close", JAVA_INT);
    static final SystemCall SIGNAL = SystemCall.of("sigaction", JAVA_INT, ADDRESS, ADDRESS);

    private static SystemCall action(String name, MemoryLayout... more) {
      List<MemoryLayout> parameters = new ArrayList<>(List.of(more));
      parameters.addFirst(ADDRESS);
      return SystemCall.of(ACTIONS + name, parameters.toArray(MemoryLayout[]::new));
    }
  }

  private Spawn(Arena arena) {
    this.arena = arena;
    this.actions = structure();
  }

  /**
   * Like {@link ProcessBuilder#start}, which is the fallback for an old C library. The caller must
   * close the pipes, because they stay open when the program exits. A virtual thread that blocks on
   * a pipe also blocks its carrier thread.
   */
  public static Process start(ProcessBuilder program) throws IOException {
    if (!POSSIBLE) {
      return program.start();
    }
    try (Arena arena = Arena.ofConfined()) {
      return new Spawn(arena).run(program, program.command().getFirst(), SETSIGMASK);
    } catch (IOException e) {
      // Nothing was started, and we have only an errno. The JDK's error names the file.
      return program.start();
    }
  }

  /**
   * Starts {@code executable} in a new session, with the arguments of {@code program}. This blocks
   * until the file has been opened. Empty if nothing was started.
   */
  public static Optional<Process> tryInNewSession(String executable, ProcessBuilder program) {
    if (!POSSIBLE) {
      return Optional.empty();
    }
    try (Arena arena = Arena.ofConfined()) {
      return Optional.of(new Spawn(arena).run(program, executable, (short) (SETSIGMASK | SETSID)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Process run(ProcessBuilder program, String executable, short flags) throws IOException {
    // Reset SIGCHLD: if our parent ignored it, the kernel would discard exit codes. An all-zero
    // structure selects the default action.
    check(C.SIGNAL.call(SIGCHLD, structure(), MemorySegment.NULL));
    check(C.INIT.call(actions));
    try {
      connect(program);
      MemorySegment attributes = structure();
      check(C.ATTRIBUTES.call(attributes));
      check(C.FLAGS.call(attributes, flags)); // SETSIGMASK unblocks the signals that Java blocks.
      List<String> variables = new ArrayList<>();
      program.environment().forEach((name, value) -> variables.add(name + "=" + value));
      MemorySegment pid = arena.allocate(JAVA_INT);
      List<String> words = program.command();
      check(
          C.SPAWN.call(pid, text(executable), actions, attributes, texts(words), texts(variables)));
      return Spawned.watch(pid.get(JAVA_INT, 0), input, output, errors);
    } catch (IOException e) {
      input.close();
      output.close();
      errors.close();
      throw e;
    } finally {
      descriptors.forEach(C.CLOSE::call);
      C.DESTROY.call(actions);
    }
  }

  /** Sets up the standard streams and the working directory, and closes all other descriptors. */
  private void connect(ProcessBuilder program) throws IOException {
    boolean joined = program.redirectErrorStream();
    if (program.redirectInput().equals(Redirect.PIPE)) {
      input = new FileOutputStream(pipe(0));
    }
    if (program.redirectOutput().equals(Redirect.PIPE)) {
      output = new BufferedInputStream(new FileInputStream(pipe(1)));
    }
    if (program.redirectError().equals(Redirect.PIPE) && !joined) {
      errors = new BufferedInputStream(new FileInputStream(pipe(2)));
    }
    check(C.CLOSE_FROM.call(actions, STREAMS));
    open(0, program.redirectInput());
    open(1, program.redirectOutput());
    if (joined) {
      check(C.DUP.call(actions, 1, 2));
    } else {
      open(2, program.redirectError());
    }
    File directory = program.directory();
    if (directory != null) {
      check(C.CHDIR.call(actions, text(directory.getPath())));
    }
  }

  /** Connects a stream to a pipe. Returns our end as a path, because Java accepts no descriptor. */
  private String pipe(int stream) throws IOException {
    MemorySegment ends = arena.allocate(JAVA_INT, 2);
    check(C.PIPE.call(ends, O_CLOEXEC));
    int read = ends.getAtIndex(JAVA_INT, 0);
    int write = ends.getAtIndex(JAVA_INT, 1);
    descriptors.addAll(List.of(read, write));
    check(C.DUP.call(actions, stream == 0 ? read : write, stream));
    return "/proc/self/fd/" + (stream == 0 ? write : read);
  }

  private void open(int stream, Redirect redirect) throws IOException {
    File file = redirect.file();
    if (file != null) {
      int flags =
          switch (redirect.type()) {
            case WRITE -> O_WRONLY_CREAT | O_TRUNC;
            case APPEND -> O_WRONLY_CREAT | O_APPEND;
            case READ, PIPE, INHERIT -> O_RDONLY;
          };
      check(C.OPEN.call(actions, stream, text(file.getPath()), flags, EVERYBODY_MAY));
    }
  }

  private MemorySegment structure() {
    return arena.allocate(STRUCTURE_BYTES, ADDRESS.byteAlignment());
  }

  /** A null-terminated array of C strings. */
  private MemorySegment texts(List<String> texts) throws IOException {
    MemorySegment pointers = arena.allocate(ADDRESS, texts.size() + 1L);
    for (int i = 0; i < texts.size(); i++) {
      pointers.setAtIndex(ADDRESS, i, text(texts.get(i)));
    }
    return pointers;
  }

  private MemorySegment text(String text) throws IOException {
    if (text.indexOf('\0') >= 0) {
      throw new IOException("a NUL character would end it");
    }
    byte[] bytes = text.getBytes(ENCODING);
    return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1));
  }

  private static void check(SystemCall.Result result) throws IOException {
    if (result.value() != 0) {
      throw new IOException(result.toString());
    }
  }
}

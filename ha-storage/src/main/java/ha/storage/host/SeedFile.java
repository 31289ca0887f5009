package ha.storage.host;

import ha.model.vm.CloudInitSeed;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Writes and deletes this node's copy of a cloud-init seed. */
public record SeedFile(StorageTools tools, CloudInitSeed seed) {

  /** A job and the {@link VolumeReconciler} can write the same temporary files. */
  private static final Object WRITING = new Object();

  /** A running guest keeps the file that it has opened. */
  public void write() throws IOException, InterruptedException {
    synchronized (WRITING) {
      if (!tools.succeeds("test", "-e", seed.path()) || isOutdated()) {
        create();
        if (seed.revision() > 0) {
          tools.host().write(revisionFile(), Integer.toString(seed.revision()));
        }
      }
    }
  }

  boolean isCurrent() throws IOException, InterruptedException {
    return !tools.host().list(seed.path()).isEmpty() && !isOutdated();
  }

  private boolean isOutdated() throws IOException, InterruptedException {
    return seed.revision() > 0
        && !tools
            .host()
            .read(revisionFile())
            .equals(Optional.of(Integer.toString(seed.revision())));
  }

  private String revisionFile() {
    return seed.path() + ".revision";
  }

  private void create() throws IOException, InterruptedException {
    tools.run("mkdir", "-p", sources());
    for (Map.Entry<String, String> file : seed.files().entrySet()) {
      tools.host().write(sources() + "/" + file.getKey(), file.getValue());
    }
    tools.run("xorrisofs", "-quiet", "-V", "CIDATA", "-J", "-r", "-o", partial(), sources());
    tools.run("chmod", "600", partial());
    tools.run("sync", partial());
    tools.run("rm", "-r", sources());
    tools.run("mv", partial(), seed.path());
    tools.run("sync", "-f", seed.path());
  }

  public void delete() throws IOException, InterruptedException {
    tools.run("rm", "-rf", seed.path(), partial(), sources(), revisionFile());
  }

  private String sources() {
    return seed.path() + ".d";
  }

  private String partial() {
    return seed.path() + ".new";
  }
}

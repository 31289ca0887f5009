package ha.backup;

import ha.backup.restic.RepositoryContents;
import ha.model.backup.RepositoryAddress;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/**
 * Runs one listing at a time, and lets the callers that wait meanwhile share the next one. Nobody
 * joins a running listing, because it may lack a change that the caller has already seen.
 */
final class SharedListing {
  private final Semaphore turn = new Semaphore(1, true);
  private final Map<RepositoryAddress, FutureTask<RepositoryContents>> waiting =
      new ConcurrentHashMap<>();

  RepositoryContents get(RepositoryAddress repository, Callable<RepositoryContents> listing)
      throws IOException, InterruptedException {
    FutureTask<RepositoryContents> own = new FutureTask<>(listing);
    FutureTask<RepositoryContents> next = waiting.computeIfAbsent(repository, _ -> own);
    if (next.equals(own)) {
      turn.acquireUninterruptibly();
      waiting.remove(repository);
      own.run();
      turn.release();
    }
    try {
      return next.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    }
  }
}

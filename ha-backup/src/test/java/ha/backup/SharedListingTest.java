package ha.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.backup.restic.RepositoryContents;
import ha.model.backup.RepositoryAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class SharedListingTest {
  private static final RepositoryAddress NAS = new RepositoryAddress("/nas");

  private final SharedListing listing = new SharedListing();
  private final AtomicInteger started = new AtomicInteger();
  private final Semaphore mayEnd = new Semaphore(0);

  private RepositoryContents list() throws IOException, InterruptedException {
    int number = started.incrementAndGet();
    mayEnd.acquire();
    return new RepositoryContents("[{\"id\": \"" + number + "\"}]", true);
  }

  private Future<List<String>> waitingCaller(RepositoryAddress repository) throws Exception {
    var ids = new FutureTask<>(() -> listing.get(repository, this::list).ids());
    Thread thread = Thread.ofPlatform().daemon().start(ids);
    await().until(() -> thread.getState() == Thread.State.WAITING);
    return ids;
  }

  @Test
  void callersShareTheNextListingOfTheirRepository() throws Exception {
    Future<List<String>> first = waitingCaller(NAS);
    Future<List<String>> second = waitingCaller(NAS);
    Future<List<String>> third = waitingCaller(NAS);
    Future<List<String>> elsewhere = waitingCaller(new RepositoryAddress("/other"));
    assertThat(started).hasValue(1);

    mayEnd.release(4);
    assertThat(first.get()).containsExactly("1");
    assertThat(second.get()).containsExactly("2");
    assertThat(third.get()).containsExactly("2");
    assertThat(elsewhere.get()).containsExactly("3");
  }

  @Test
  void aFailureIsNotKept() throws Exception {
    IOException failure = new IOException("unreachable");
    assertThatThrownBy(() ->
            listing.get(
                NAS,
                () -> {
                  throw failure;
                }))
        .isSameAs(failure);

    mayEnd.release();
    assertThat(listing.get(NAS, this::list).ids()).containsExactly("1");
  }
}

package ha.storage.host;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdStatistics;
import ha.jobs.NodeHandlers;
import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobResult.Measurement;
import ha.model.job.JobResult.Workload;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The measuring steps of {@code hactl volume bench}. They write only to unused scratch volumes. */
public record FioBenchmark(StorageTools tools, JobPlan plan, NodeName self, JobAction step) {
  public static final NodeHandlers<FioBenchmark> HANDLERS =
      new NodeHandlers<FioBenchmark>(run ->
          new FioBenchmark(
              new StorageTools(run.service(StorageHost.class)),
              run.job().plan(),
              run.self(),
              run.step().action()))
          .reporting(
              JobAction.MEASURE_DISK,
              s -> s.fio(s.scratch(0).on(s.self).orElseThrow().path(), 0, s.sizeMib()))
          .reporting(
              JobAction.MEASURE_ONE_WRITER,
              s -> s.asPrimary(s.scratch(0), Optional.empty(), 0, s.sizeMib()))
          .reporting(JobAction.MEASURE_TWO_WRITERS, FioBenchmark::twoWriters)
          .reporting(
              JobAction.MEASURE_BOTH_DIRECTIONS,
              s ->
                  s.asPrimary(
                      s.scratch(s.side()), Optional.of(s.scratch(1 - s.side())), 0, s.sizeMib()))
          .reporting(
              JobAction.MEASURE_FILE_SYSTEM, s -> s.inFileSystem(s.scratch(2), s.sizeMib() / 4));

  private static final long MIB = 1 << 20;
  private static final String PEER_MISSING =
      "the other node did not start its part of the benchmark";

  private record FioOutput(List<FioJob> jobs) {}

  private record FioJob(String jobname, FioWrites write) {}

  private record FioWrites(
      @JsonProperty("bw_bytes") long bytesPerSecond, @JsonProperty("lat_ns") FioLatency latency) {}

  private record FioLatency(SortedMap<String, Long> percentile) {
    long micros(String key) {
      return Math.ceilDiv(percentile.getOrDefault(key, 0L), 1000);
    }
  }

  /** Two writers on the same blocks would only measure how DRBD handles conflicts. */
  private JobResult twoWriters() throws IOException, InterruptedException {
    ManagedVolume volume = scratch(0);
    return asPrimary(volume, Optional.of(volume), side() * (sizeMib() / 2), sizeMib() / 2);
  }

  private ManagedVolume scratch(int index) throws IOException, InterruptedException {
    ManagedVolume volume = plan.volumes().get(index);
    new Lvm(tools).requireUnused(volume, volume.on(self).orElseThrow());
    return volume;
  }

  private int side() {
    return plan.volumes().getFirst().nodes().indexOf(self);
  }

  private long sizeMib() {
    return plan.volumes().getFirst().bytes() / MIB;
  }

  /** Both nodes start together: each waits until the other one has promoted {@code peers}. */
  private JobResult asPrimary(
      ManagedVolume volume, Optional<ManagedVolume> peers, long offsetMib, long sizeMib)
      throws IOException, InterruptedException {
    DrbdDevice drbd = new DrbdDevice(tools, volume);
    drbd.awaitPeer("the scratch volume is not in sync", DrbdStatistics::isInSync);
    drbd.changeRole(DrbdAction.PRIMARY);
    if (peers.isPresent()) {
      new DrbdDevice(tools, peers.get())
          .awaitPeer(PEER_MISSING, state -> state.peerRole().equals("Primary"));
    }
    JobResult result = fio(volume.device(), offsetMib, sizeMib);
    if (!drbd.is(DrbdStatistics::isInSync)) {
      throw new IOException("the replicas were disconnected during the measurement");
    }
    drbd.changeRole(DrbdAction.SECONDARY);
    return result;
  }

  private JobResult inFileSystem(ManagedVolume volume, long sizeMib)
      throws IOException, InterruptedException {
    VolumeFileSystem fileSystem = volume.fileSystem().orElseThrow();
    if (!new FileSystemTools(tools, volume, fileSystem).isMounted()) {
      throw new IOException("the scratch file system is not mounted");
    }
    // Written once beforehand, so that the tests do not measure the allocation of blocks.
    String file = fileSystem.directory() + "/" + self;
    tools.run(
        Duration.ofHours(1),
        List.of("dd", "if=/dev/zero", "of=" + file, "bs=1M", "count=" + sizeMib, "oflag=direct"));
    return fio(file, 0, sizeMib);
  }

  private JobResult fio(String file, long offsetMib, long sizeMib)
      throws IOException, InterruptedException {
    Duration duration = plan.testDuration().orElseThrow();
    List<String> command =
        new ArrayList<>(List.of("fio", "--output-format=json", "--filename=" + file));
    String common =
        "--offset=%dm --size=%dm --runtime=%dms --ramp_time=%dms"
            .formatted(offsetMib, sizeMib, duration.toMillis(), duration.toMillis() / 4);
    command.addAll(
        words(
            common
                + " --direct=1 --ioengine=libaio --time_based --thread --lat_percentiles=1"
                + " --allow_file_create=0"));
    for (Workload workload : Workload.values()) {
      command.addAll(words("--name=" + workload + " --stonewall " + options(workload)));
    }
    String output =
        tools.output(
            Command.of(command, Tools.environment()).forParsing(),
            duration.multipliedBy(4).plusMinutes(5));
    List<Measurement> measurements = new ArrayList<>();
    for (FioJob job : StorageTools.json(output, FioOutput.class).jobs()) {
      FioLatency latency = job.write().latency();
      measurements.add(
          new Measurement(
              step,
              self,
              Workload.valueOf(job.jobname()),
              job.write().bytesPerSecond(),
              latency.micros("50.000000"),
              latency.micros("99.000000")));
    }
    return new JobResult(Optional.empty(), measurements, List.of());
  }

  private static String options(Workload workload) {
    return switch (workload) {
      case SYNC_4K -> "--rw=randwrite --bs=4k --iodepth=1 --sync=1";
      case RANDOM_4K -> "--rw=randwrite --bs=4k --iodepth=32";
      case SEQUENTIAL_1M -> "--rw=write --bs=1m --iodepth=4";
    };
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }
}

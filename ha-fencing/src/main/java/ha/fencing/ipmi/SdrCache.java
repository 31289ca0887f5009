package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The sensors in a BMC's SDR repository (IPMI 2.0, section 33). A download takes hundreds of
 * requests, so an aborted one continues in the next session. Used by one thread at a time.
 */
final class SdrCache {
  private static final int END = 0xffff;
  private static final int HEADER = 5;
  private static final int MAX_RECORD_LENGTH = 64;
  private static final int MAX_RECORDS = 2048;
  private static final int MAX_SENSORS = 512;
  private static final int MAX_ATTEMPTS = 4;

  /** Many BMCs cannot return a whole record in one response. */
  private static final int CHUNK = 16;

  private final List<SensorRecord> sensors = new ArrayList<>();
  private final Set<Integer> downloaded = new HashSet<>();
  private List<Integer> version = List.of();
  private int next;
  private int reservation;

  List<SensorRecord> sensors(IpmiSession session) throws IpmiFailure {
    IpmiMessage response = session.askOnce(0, IpmiCodes.STORAGE, IpmiCodes.GET_SDR_REPOSITORY_INFO);
    if (response.completion() == IpmiCodes.INVALID_COMMAND) {
      return List.of();
    }
    byte[] info = require(response, 13);
    int count = Bytes.int16(info, 1);
    // The times of the last addition and the last deletion.
    List<Integer> current = List.of(count, Bytes.int32(info, 5), Bytes.int32(info, 9));
    if (!current.equals(version)) {
      version = current;
      sensors.clear();
      downloaded.clear();
      next = count == 0 ? END : 0;
    }
    if (hasMore()) {
      reserve(session);
    }
    while (hasMore()) {
      downloadNext(session);
    }
    return List.copyOf(sensors);
  }

  private boolean hasMore() {
    return next != END
        && !downloaded.contains(next)
        && downloaded.size() < MAX_RECORDS
        && sensors.size() < MAX_SENSORS;
  }

  private void downloadNext(IpmiSession session) throws IpmiFailure {
    byte[] first = read(session, 0, HEADER);
    byte[] sdr = Arrays.copyOfRange(first, 2, 2 + HEADER);
    int length = Math.min(HEADER + Bytes.int8(sdr, 4), MAX_RECORD_LENGTH);
    while (sdr.length < length && SensorRecord.mayBeRelevant(sdr)) {
      int count = Math.min(CHUNK, length - sdr.length);
      sdr = Bytes.join(sdr, Arrays.copyOfRange(read(session, sdr.length, count), 2, 2 + count));
    }
    sensors.addAll(SensorRecord.parse(sdr));
    downloaded.add(next);
    next = Bytes.int16(first, 0);
  }

  /** Returns the ID of the following record, and then the requested bytes. */
  private byte[] read(IpmiSession session, int offset, int count) throws IpmiFailure {
    for (int attempt = 1; ; attempt++) {
      int[] request = {reservation, reservation >> 8, next, next >> 8, offset, count};
      IpmiMessage response = session.askOnce(0, IpmiCodes.STORAGE, IpmiCodes.GET_SDR, request);
      if (response.completion() != IpmiCodes.RESERVATION_CANCELED || attempt == MAX_ATTEMPTS) {
        return require(response, 2 + count);
      }
      reserve(session); // Another client's reservation has canceled ours.
    }
  }

  private void reserve(IpmiSession session) throws IpmiFailure {
    IpmiMessage response = session.askOnce(0, IpmiCodes.STORAGE, IpmiCodes.RESERVE_SDR_REPOSITORY);
    reservation =
        response.completion() == IpmiCodes.INVALID_COMMAND
            ? 0
            : Bytes.int16(require(response, 2), 0);
  }

  private static byte[] require(IpmiMessage response, int length) throws IpmiFailure {
    byte[] data = response.responseData();
    if (response.completion() != IpmiCodes.OK || data.length < length) {
      throw IpmiFailure.ended(
          Cause.FAILED,
          "the BMC did not return its list of sensors (completion code 0x%02x, %d bytes)"
              .formatted(response.completion(), data.length));
    }
    return data;
  }
}

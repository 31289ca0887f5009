package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.sim.SimulatedSensors.Part;
import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The SDR repository and the sensors of a simulated BMC. Owned by the BMC's thread. */
final class BmcSensorCommands {
  private static final int MAX_CHUNK = 32;
  private static final int CANNOT_RETURN_SO_MUCH = 0xca;
  private static final int ENABLED = 0xc0;

  /** The index is both the record ID and the sensor number. */
  private static final List<byte[]> RECORDS =
      List.of(
          powerSupply(0, 0x6f, Part.POWER_SUPPLY_1.sensorName()),
          powerSupply(1, 0x6f, Part.POWER_SUPPLY_2.sensorName()),
          threshold(2, 0x04, 18, 100, Part.FAN.sensorName()),
          threshold(3, 0x01, 1, 1, Part.TEMPERATURE.sensorName()),
          powerSupply(4, 0x0b, "PSU Redundancy"));

  private final SimulatedSensors sensors;
  private int reservation;

  BmcSensorCommands(SimulatedSensors sensors) {
    this.sensors = sensors;
  }

  IpmiMessage answer(IpmiMessage request) {
    byte[] data = request.requestData();
    if (request.networkFunction() == IpmiCodes.SENSOR) {
      return (request.command() == IpmiCodes.GET_SENSOR_READING && data.length == 1)
          ? reading(request, data[0])
          : request.response(IpmiCodes.INVALID_COMMAND);
    }
    return switch (request.command()) {
      case IpmiCodes.GET_SDR_REPOSITORY_INFO ->
          request.response(
              IpmiCodes.OK,
              Bytes.join(Bytes.of(0x51, RECORDS.size()), new byte[11], Bytes.of(0x02)));
      case IpmiCodes.RESERVE_SDR_REPOSITORY -> {
        reservation = reservation % 255 + 1;
        yield request.response(IpmiCodes.OK, Bytes.of(reservation, 0));
      }
      case IpmiCodes.GET_SDR ->
          data.length == 6 ? chunk(request, data) : request.response(IpmiCodes.BAD_LENGTH);
      default -> request.response(IpmiCodes.INVALID_COMMAND);
    };
  }

  private IpmiMessage chunk(IpmiMessage request, byte[] data) {
    int id = Bytes.int16(data, 2);
    int offset = Bytes.int8(data, 4);
    int end = offset + Bytes.int8(data, 5);
    if (id >= RECORDS.size()) {
      return request.response(IpmiCodes.NOT_PRESENT);
    }
    if (offset > 0 && Bytes.int16(data, 0) != reservation) {
      return request.response(IpmiCodes.RESERVATION_CANCELED);
    }
    if (end - offset > MAX_CHUNK || end > RECORDS.get(id).length) {
      return request.response(CANNOT_RETURN_SO_MUCH);
    }
    byte[] next = id + 1 < RECORDS.size() ? Bytes.of(id + 1, 0) : Bytes.of(0xff, 0xff);
    return request.response(
        IpmiCodes.OK, Bytes.join(next, Arrays.copyOfRange(RECORDS.get(id), offset, end)));
  }

  private IpmiMessage reading(IpmiMessage request, int number) {
    return switch (number) {
      case 0 -> part(request, Part.POWER_SUPPLY_1, 0, 0x01, 0x03);
      case 1 -> part(request, Part.POWER_SUPPLY_2, 0, 0x01, 0x03);
      case 2 -> part(request, Part.FAN, sensors.fanRpm() / 100, 0xc0, 0xc3);
      case 3 -> part(request, Part.TEMPERATURE, sensors.celsius(), 0xc0, 0xd8);
      case 4 ->
          request.response(IpmiCodes.OK, Bytes.of(0, ENABLED, sensors.hasRedundantPower() ? 1 : 2));
      default -> request.response(IpmiCodes.NOT_PRESENT);
    };
  }

  private IpmiMessage part(
      IpmiMessage request, Part part, int raw, int healthyBits, int failedBits) {
    return sensors.isRemoved(part)
        ? request.response(IpmiCodes.NOT_PRESENT)
        : request.response(
            IpmiCodes.OK,
            Bytes.of(raw, ENABLED, sensors.hasFailed(part) ? failedBits : healthyBits));
  }

  private static byte[] powerSupply(int id, int readingType, String name) {
    byte[] sdr = sdr(id, false, 0x08, readingType, name);
    sdr[18] = 0x03; // the states that can be read
    sdr[20] = (byte) 0xc0; // no numeric reading
    return sdr;
  }

  private static byte[] threshold(int id, int sensorType, int unit, int factor, String name) {
    byte[] sdr = sdr(id, true, sensorType, 0x01, name);
    sdr[21] = (byte) unit;
    sdr[24] = (byte) factor;
    return sdr;
  }

  private static byte[] sdr(int id, boolean full, int sensorType, int readingType, String name) {
    int nameAt = full ? 47 : 31;
    byte[] header = Bytes.of(id, 0, 0x51, full ? 1 : 2, nameAt + name.length() - 4);
    byte[] sensor = Bytes.of(0x20, 0, id, 0x07, id, 0x01, 0x43, sensorType, readingType);
    return Bytes.join(
        Arrays.copyOf(Bytes.join(header, sensor), nameAt),
        Bytes.of(0xc0 | name.length()),
        name.getBytes(StandardCharsets.US_ASCII));
  }
}

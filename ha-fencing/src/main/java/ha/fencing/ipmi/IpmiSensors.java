package ha.fencing.ipmi;

import ha.fencing.BmcSensors;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.sensors.SensorList;
import ha.fencing.sensors.SensorState;
import java.util.Optional;

/** Reads the sensors of one BMC in a single session. Used by one thread at a time. */
final class IpmiSensors {
  private final SdrCache cache = new SdrCache();

  /** Reads the sensors and then closes the session. */
  BmcSensors.Result read(IpmiSession session) throws IpmiFailure {
    try {
      if (!session.isPoweredOn()) {
        return new BmcSensors.PoweredOff();
      }
      SensorList list = new SensorList();
      for (SensorRecord sensor : cache.sensors(session)) {
        if (sensor.readingType() == SensorBits.REDUNDANCY) {
          list.addRedundancy(sensor.component(), sensor.name(), state(session, sensor));
        } else {
          list.add(sensor.component(), sensor.name(), state(session, sensor));
        }
      }
      // Fans that stopped because of a power-off during the read have not failed.
      return session.isPoweredOn() ? list.result() : new BmcSensors.PoweredOff();
    } finally {
      // Sent twice, because a lost packet would occupy a session until it expires.
      session.close();
      session.close();
    }
  }

  private static Optional<SensorState> state(IpmiSession session, SensorRecord sensor)
      throws IpmiFailure {
    IpmiMessage response =
        session.askOnce(
            sensor.lun(), IpmiCodes.SENSOR, IpmiCodes.GET_SENSOR_READING, sensor.number());
    return switch (response.completion()) {
      case IpmiCodes.OK -> SensorBits.decode(sensor, response.responseData());
      case IpmiCodes.NOT_PRESENT -> Optional.empty();
      default -> Optional.of(SensorState.UNREADABLE);
    };
  }
}

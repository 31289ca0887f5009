package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.sim.BmcFaults.Reply;
import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.Privilege;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Executes IPMI commands on the BMC's thread. Any thread may inject faults. */
final class BmcCommands {
  private static final int LAN_CHANNEL = 1;

  private final BmcPower power;
  private final BmcUserCommands users;
  private final BmcSensorCommands sensors;
  private final byte[] guid;
  private final AtomicInteger busy = new AtomicInteger();
  private final AtomicInteger refusedUps = new AtomicInteger();
  private volatile int upRefusal;

  BmcCommands(BmcPower power, BmcUserCommands users, BmcSensorCommands sensors, byte[] guid) {
    this.power = power;
    this.users = users;
    this.sensors = sensors;
    this.guid = guid.clone();
  }

  /** Answers the next chassis commands with "node busy". */
  void busyFor(int commands) {
    busy.set(commands);
  }

  /** Answers the next power-on commands with this code, without executing them. */
  void refuseUps(int commands, int code) {
    upRefusal = code;
    refusedUps.set(commands);
  }

  /** Answers a request; the session is empty for one outside any session. */
  IpmiMessage answer(IpmiMessage request, Optional<BmcSession> session, BmcFaults faults) {
    byte[] data = request.requestData();
    return switch (request.networkFunction()) {
      case IpmiCodes.APPLICATION -> application(request, data, session, faults);
      case IpmiCodes.CHASSIS ->
          session.isPresent()
              ? chassis(request, data, session.get(), faults)
              : request.response(IpmiCodes.INSUFFICIENT_PRIVILEGE);
      case IpmiCodes.SENSOR, IpmiCodes.STORAGE ->
          session.isPresent()
              ? sensors.answer(request)
              : request.response(IpmiCodes.INSUFFICIENT_PRIVILEGE);
      default -> request.response(IpmiCodes.INVALID_COMMAND);
    };
  }

  private IpmiMessage application(
      IpmiMessage request, byte[] data, Optional<BmcSession> session, BmcFaults faults) {
    return switch (request.command()) {
      case IpmiCodes.GET_CHANNEL_AUTHENTICATION ->
          // IPMI 2.0 only: no 1.5 authentication type, named accounts, RMCP+ sessions.
          request.response(IpmiCodes.OK, Bytes.of(LAN_CHANNEL, 0x80, 0x04, 0x02, 0, 0, 0, 0));
      case IpmiCodes.GET_CHANNEL_CIPHER_SUITES -> suites(request, data, faults);
      case IpmiCodes.GET_SYSTEM_GUID -> request.response(IpmiCodes.OK, guid);
      default ->
          session.isPresent()
              ? inSession(request, data, session.get(), faults)
              : request.response(IpmiCodes.INSUFFICIENT_PRIVILEGE);
    };
  }

  private IpmiMessage inSession(
      IpmiMessage request, byte[] data, BmcSession session, BmcFaults faults) {
    return switch (request.command()) {
      case IpmiCodes.GET_DEVICE_ID ->
          // Device 0x20 rev 1, firmware 1.0, IPMI 2.0, chassis, SDR and sensors, no manufacturer.
          request.response(IpmiCodes.OK, Bytes.of(0x20, 1, 1, 0, 0x02, 0x83, 0, 0, 0, 0, 0));
      case IpmiCodes.GET_SELF_TEST_RESULTS -> request.response(IpmiCodes.OK, Bytes.of(0x55, 0));
      case IpmiCodes.SET_SESSION_PRIVILEGE -> privilege(request, data, session, faults);
      case IpmiCodes.CLOSE_SESSION -> request.response(IpmiCodes.OK);
      default -> users.answer(request, data, session);
    };
  }

  private static IpmiMessage privilege(
      IpmiMessage request, byte[] data, BmcSession session, BmcFaults faults) {
    if (data.length < 1) {
      return request.response(IpmiCodes.BAD_LENGTH);
    }
    int asked = data[0] & 0x0f;
    if (asked > session.most.number() || faults.codes.containsKey(Reply.PRIVILEGE_REFUSED)) {
      return request.response(
          faults.code(Reply.PRIVILEGE_REFUSED, IpmiCodes.PRIVILEGE_EXCEEDS_LIMIT));
    }
    Privilege.of(asked).ifPresent(p -> session.privilege = p);
    return request.response(IpmiCodes.OK, Bytes.of(session.privilege.number()));
  }

  private static IpmiMessage suites(IpmiMessage request, byte[] data, BmcFaults faults) {
    if (data.length < 3) {
      return request.response(IpmiCodes.BAD_LENGTH);
    }
    byte[] records = Bytes.of(LAN_CHANNEL);
    for (CipherSuite suite : CipherSuite.values()) {
      if ((data[2] & 0x3f) == 0 && faults.suites.contains(suite)) {
        byte[] entry =
            Bytes.of(
                0xc0,
                suite.number(),
                suite.authentication(),
                0x40 | suite.integrity(),
                0x80 | CipherSuite.CONFIDENTIALITY);
        records = Bytes.join(records, entry);
      }
    }
    return request.response(IpmiCodes.OK, records);
  }

  private IpmiMessage chassis(
      IpmiMessage request, byte[] data, BmcSession session, BmcFaults faults) {
    if (busy.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
      return request.response(IpmiCodes.NODE_BUSY);
    }
    block(faults);
    return switch (request.command()) {
      case IpmiCodes.GET_CHASSIS_CAPABILITIES ->
          request.response(IpmiCodes.OK, Bytes.of(0, 0x20, 0x20, 0x20, 0x20));
      case IpmiCodes.GET_CHASSIS_STATUS -> {
        int code = faults.code(Reply.POWER_STATE, IpmiCodes.OK);
        yield code == IpmiCodes.OK
            ? request.response(code, Bytes.of(power.isOn() ? 1 : 0, 0, 0))
            : request.response(code);
      }
      case IpmiCodes.CHASSIS_CONTROL -> {
        if (session.privilege.number() < Privilege.OPERATOR.number()) {
          yield request.response(IpmiCodes.INSUFFICIENT_PRIVILEGE);
        }
        if (data.length < 1) {
          yield request.response(IpmiCodes.BAD_LENGTH);
        }
        yield request.response(
            faults.chassisCompletion != 0
                ? faults.chassisCompletion
                : control(data[0] & 0x0f, faults));
      }
      default -> request.response(IpmiCodes.INVALID_COMMAND);
    };
  }

  private int control(int control, BmcFaults faults) {
    if (control == IpmiCodes.POWER_UP && refusedUps.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
      return upRefusal;
    }
    int code = power.accept(control, faults);
    return control == IpmiCodes.POWER_DOWN ? faults.code(Reply.POWER_DOWN, code) : code;
  }

  private static void block(BmcFaults faults) {
    if (!faults.commandTime.isZero()) {
      try {
        TimeUnit.NANOSECONDS.sleep(faults.commandTime.toNanos());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

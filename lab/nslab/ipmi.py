"""Configures OpenIPMI's BMC simulator, ipmi_sim."""

from pathlib import Path

from nslab.sensors import Part, Sensors

USER = "ha"

EMULATION = """\
mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
sel_enable 0x20 100 0x0a
mc_enable 0x20
"""


def healthy_sensors(directory: Path) -> str:
    """Creates the sensor files, and returns the commands that add them to ipmi_sim."""
    sensors = Sensors(directory)
    sensors.repair_all()
    return "".join(_sensor(number, part, sensors.path(part)) for number, part in enumerate(Part, 1))


def _sensor(number: int, part: Part, file: Path) -> str:
    """The commands that add a sensor and its full sensor record (IPMI 2.0, table 43-1)."""
    sensor_type, reading_type, unit, factor, thresholds = {
        Part.FAN: (0x04, 0x01, 18, 100, "000011 0 0 0 0 5 10"),
        Part.TEMPERATURE: (0x01, 0x01, 1, 1, "011000 0 47 42 0 0 0"),
    }.get(part, (0x08, 0x6F, 0, 0, ""))
    record = bytearray(47) + bytes([0xC0 | len(part.label)]) + part.label.encode()
    record[2:14] = [0x51, 1, len(record) - 5, 0x20, 0, number, 7, number, 1, 0x44, sensor_type, reading_type]
    record[20:25] = [0 if thresholds else 0xC0, unit, 0, 0, factor]
    address = f"0x20 0 {number}"
    commands = [
        "main_sdr_add 0x20 " + " ".join(map(str, record)),
        f'sensor_add {address} {sensor_type} {reading_type} poll 500 file "{file}"',
        f"sensor_set_event_support {address} enable scanning per-state" + " 000000000000000" * 4,
    ]
    if thresholds:
        commands.append(f"sensor_set_threshold {address} readable {thresholds}")
    return "".join(f"{command}\n" for command in commands)


def configure(directory: Path, address: str, password: str, chassis_command: str) -> list[str]:
    """Writes the configuration and returns the command that runs the simulator in the foreground."""
    (directory / "state").mkdir(parents=True, exist_ok=True)
    guid = bytes(map(int, address.split("."))).hex() * 4
    (directory / "lan.conf").write_text(f"""\
name "bmc"
set_working_mc 0x20
  startlan 1
    addr {address} 623
    priv_limit admin
    allowed_auths_callback md5
    allowed_auths_user md5
    allowed_auths_operator md5
    allowed_auths_admin md5
    guid {guid}
  endlan
  chassis_control "{chassis_command}"
  user 1 false "" "" user 1 none md2 md5 straight
  user 2 true "{USER}" "{password}" operator 10 md5
""")
    (directory / "emulation").write_text(EMULATION + healthy_sensors(directory))
    return ["ipmi_sim", "-n", "-c", f"{directory}/lan.conf", "-f", f"{directory}/emulation", "-s", f"{directory}/state"]

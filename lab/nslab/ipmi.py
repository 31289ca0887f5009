"""Configures OpenIPMI's BMC simulator, ipmi_sim."""

from pathlib import Path

USER = "ha"

EMULATION = """\
mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
sel_enable 0x20 100 0x0a
mc_enable 0x20
"""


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
    (directory / "emulation").write_text(EMULATION)
    return ["ipmi_sim", "-n", "-c", f"{directory}/lan.conf", "-f", f"{directory}/emulation", "-s", f"{directory}/state"]

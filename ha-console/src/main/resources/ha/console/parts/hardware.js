// The hardware readings of one node, faults first.

import { el, table } from "../base/dom.js";
import { nothing } from "./panel.js";
import { signed } from "./signs.js";

/** In display order. @type {Record<HardwareSensor["condition"], Sign>} */
const SIGNS = { CRITICAL: "bad", WARNING: "doubtful", UNKNOWN: "off", OK: "ok" };

/** @param {HardwareSensor} sensor */
const rank = ({ condition }) => Object.keys(SIGNS).indexOf(condition);

/** @param {HardwareSensor} sensor */
const kind = ({ component }) =>
  component === "RAID" ? "RAID array" : component.toLowerCase().replace("_", " ");

/** @param {HardwareSensor} sensor */
function reading({ component, value, detail }) {
  const unit = component === "TEMPERATURE" ? "°C" : value === 1 ? "error" : "errors";
  return [value !== null && `${value} ${unit}`, detail].filter(Boolean).join(" · ");
}

/** @param {{ hardware: NodeHardware }} props */
export function Hardware({ hardware: { sensors, unreadable } }) {
  if (!sensors.length && !unreadable.length) return nothing("No sensors were found.");
  return [
    ...unreadable.map(({ source, failed, detail }) => {
      const name = source === "KERNEL" ? "kernel" : source;
      return el("p", signed(failed ? "doubtful" : "off", `No ${name} readings: ${detail}`));
    }),
    sensors.length > 0 &&
      table(
        ["Sensor", "Type", "Condition", "Reading"],
        sensors
          .toSorted((a, b) => rank(a) - rank(b))
          .map((sensor) => [
            el("strong", sensor.name),
            kind(sensor),
            signed(SIGNS[sensor.condition], sensor.condition.toLowerCase()),
            reading(sensor),
          ]),
      ),
  ];
}

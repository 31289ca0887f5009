// The load of a node, and the latest lines of its daemon's log.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el } from "../base/dom.js";
import { answered } from "./panel.js";

const MAX_LINES = 100;

/** A value of /proc/meminfo, such as "1048576 kB". @param {string | undefined} text */
const gib = (text) => (Number.parseInt(text ?? "") / 2 ** 20).toFixed(1);

/** @param {{ name: string }} props */
export function NodeLoad({ name }) {
  const asked = useAnswer(() => get("node-facts", { node: name }), name);
  return answered(asked, ({ facts, log }) => [
    el(
      "dl.facts",
      el("dt", "Load average"),
      el(
        "dd",
        `${facts["machine.load"]?.split(" ").slice(0, 3).join(", ")} on ${facts["machine.processors"]} CPUs`,
        el("span.aside", "over 1, 5 and 15 minutes"),
      ),
      el("dt", "Memory"),
      el(
        "dd",
        `${gib(facts["machine.memory-available"])} of ${gib(facts["machine.memory"])} GiB available`,
      ),
    ),
    el(
      "details",
      el("summary", "Daemon log, newest first"),
      el("pre.diff", log.slice(-MAX_LINES).reverse().join("\n")),
    ),
  ]);
}

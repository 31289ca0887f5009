// Whether a node could be fenced right now: each device, as each other member found it.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { fixesText } from "../base/commands.js";
import { el } from "../base/dom.js";
import { proofOf } from "../base/looks.js";
import { nodeLink } from "../base/route.js";
import { ago } from "../base/time.js";
import { answered } from "./panel.js";
import { signed } from "./signs.js";

/** @type {Record<CheckState, Look>} */
const CHECKS = {
  OK: { sign: "ok", words: "works" },
  FAILED: { sign: "bad", words: "fails" },
  UNCHECKED: { sign: "doubtful", words: "not checked" },
};

const PROOFS = {
  UNPROVEN: "The device has never stopped this server while it was running.",
  GUID: "The system GUID matches, but the device was never tested with a power cycle.",
  REAL_FENCE: "A real test has shown that the device fences this server.",
  NOT_NEEDED: "",
};

/** @param {FenceCheck} check */
const signOf = (check) =>
  check.state === "OK" && proofOf(check) === "UNPROVEN" ? "doubtful" : CHECKS[check.state].sign;

/** A member can fence if all devices of one level work for it. @param {FenceCheck[]} checks of one member */
const canFence = (checks) =>
  [...Map.groupBy(checks, (c) => c.level).values()].some((level) =>
    level.every((c) => c.state === "OK"),
  );

/** @param {{ name: string }} props */
export function FenceChecks({ name }) {
  return answered(
    useAnswer(() => get("fence-checks", { node: name }), name),
    ({ checks, warnings = [] }) => {
      if (!checks.length)
        return el(
          "p",
          signed(
            "doubtful",
            "This node has no fence device, or no other node is online to use it.",
          ),
        );
      const powerless = [...Map.groupBy(checks, (c) => c.by)]
        .filter(([, its]) => !canFence(its))
        .map(([by]) => by);
      const unproven = checks.some((check) => proofOf(check) === "UNPROVEN");
      return [
        el(
          "p",
          el(
            "strong",
            powerless.length
              ? signed("bad", `${powerless.join(", ")} may not be able to fence this node`)
              : unproven
                ? signed(
                    "doubtful",
                    "Every other member can fence this node, provided that the devices control the right server",
                  )
                : signed("ok", "Every other member can fence this node"),
          ),
        ),
        el(
          "ul.plain",
          checks.map((check) =>
            el(
              "li",
              signed(
                signOf(check),
                `${check.device} ${CHECKS[check.state].words} from `,
                nodeLink(check.by),
                check.at && el("span.faint", " · ", ago(check.at)),
                el("span.aside", `${check.detail} ${PROOFS[proofOf(check)]}`),
              ),
            ),
          ),
        ),
        ...warnings.map(({ text, fixes }) =>
          el("p", signed("doubtful", `${text}; ${fixesText(fixes)}`)),
        ),
      ];
    },
  );
}

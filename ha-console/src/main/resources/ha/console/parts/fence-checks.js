// Whether a node could be fenced right now: each device, as each other member found it.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el } from "../base/dom.js";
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

/** A member can fence if all devices of one level work for it. @param {FenceCheck[]} checks of one member */
const canFence = (checks) =>
  [...Map.groupBy(checks, (c) => c.level).values()].some((level) =>
    level.every((c) => c.state === "OK"),
  );

/** @param {{ name: string }} props */
export function FenceChecks({ name }) {
  return answered(
    useAnswer(() => get("fence-checks", { node: name }), name),
    ({ checks }) => {
      if (!checks.length)
        return el(
          "p",
          signed("doubtful", "It has no fence device, or no other member is there to use one."),
        );
      const powerless = [...Map.groupBy(checks, (c) => c.by)]
        .filter(([, its]) => !canFence(its))
        .map(([by]) => by);
      return [
        el(
          "p",
          el(
            "strong",
            powerless.length
              ? signed("bad", `No proof that ${powerless.join(", ")} could fence it`)
              : signed("ok", "Every other member can fence it"),
          ),
        ),
        el(
          "ul.plain",
          checks.map(({ device, state, by, at, detail }) =>
            el(
              "li",
              signed(
                CHECKS[state].sign,
                `${device} ${CHECKS[state].words} from `,
                nodeLink(by),
                at && el("span.faint", " · ", ago(at)),
                el("span.aside", detail),
              ),
            ),
          ),
        ),
      ];
    },
  );
}

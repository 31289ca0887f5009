// What would come of it if nodes died.

import { useAnswer } from "../base/answer.js";
import { post } from "../base/api.js";
import { capital, el } from "../base/dom.js";
import { resourceLink } from "../base/route.js";
import { signed } from "./signs.js";

/** The answer is null while no node is imagined dead. @param {string[]} lost */
export const useWhatIf = (lost) =>
  useAnswer(async () => (lost.length ? post("what-if", { lost }) : null), lost.join());

/** @param {Fate} fate @returns {Look} */
export function fateLook({ outcome, from, to }) {
  switch (outcome) {
    case "STAYS":
      return { sign: "well", words: "would stay" };
    case "MOVES":
      return {
        sign: "next",
        words: `would restart on ${to.filter((node) => !from.includes(node)).join(", ") || to.join(", ")}`,
      };
    case "RESTARTS":
      return { sign: "busy", words: "would restart" };
    case "FEWER":
      return { sign: "off", words: "would have fewer instances" };
    case "DOWN":
      return { sign: "bad", words: "would stay down" };
  }
}

/** @param {WhatIf} whatIf */
export function verdict({ quorum, resources, summary }) {
  return signed(
    quorum && resources.every((fate) => fate.outcome !== "DOWN") ? "ok" : "bad",
    capital(summary),
  );
}

/** All that would not stay as it is, the worst first. @param {WhatIf} whatIf */
export function fates({ resources }) {
  const changed = ["DOWN", "MOVES", "RESTARTS", "FEWER"].flatMap((outcome) =>
    resources.filter((fate) => fate.outcome === outcome),
  );
  return el(
    "ul.plain.bounded",
    changed.map((fate) =>
      el(
        "li",
        signed(
          fateLook(fate).sign,
          resourceLink(fate.name),
          ` ${fateLook(fate).words}`,
          fate.outcome !== "MOVES" && el("span.aside", fate.why),
        ),
      ),
    ),
  );
}

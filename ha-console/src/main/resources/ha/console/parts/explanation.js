// Why a resource or a node is as it is, in the daemon's words.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { migrate } from "../base/commands.js";
import { el, joined } from "../base/dom.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { advice, offer, source } from "./offer.js";
import { answered } from "./panel.js";
import { signed, state } from "./signs.js";

/** @type {Record<Answer["mood"], Sign>} */
const MOODS = { FINE: "ok", WAITING: "busy", WRONG: "bad" };

/** @type {Record<Place["verdict"], Look>} */
const VERDICTS = {
  HERE: { sign: "well", words: "here" },
  NEXT: { sign: "next", words: "next" },
  POSSIBLE: { sign: "off", words: "allowed" },
  NO: { sign: "bad", words: "no" },
};

/** A move removes each of these obstacles, so "no" would be misleading. @param {Place} place @returns {Look} */
const verdictOf = ({ verdict, causes }) =>
  verdict === "NO" &&
  causes.length > 0 &&
  causes.every(({ remedies }) => remedies.some(({ fix }) => fix?.command[1] === "migrate"))
    ? { sign: "off", words: "after a move" }
    : VERDICTS[verdict];

const REMEDIES = { COMMAND: "To change it", ACT: "To change it", EDIT: "Edit", WAIT: "Wait" };

/** @param {{ name: string, ofNode?: boolean, movable?: boolean }} props */
export function Explanation({ name, ofNode, movable }) {
  const asked = useAnswer(() => get("explain", { resource: name }), name);
  /** @param {Place[]} same */
  const places = (same) =>
    el(
      "li",
      state(verdictOf(same[0])),
      el(
        "div",
        el(
          "strong",
          joined(
            same.map((place) => (ofNode ? resourceLink : nodeLink)(place.name)),
            ", ",
          ),
        ),
        same[0].causes.map(cause),
        movable &&
          same[0].verdict === "POSSIBLE" &&
          el(
            "div.tools",
            same.map((place) => offer(migrate(name, place.name), `Move to ${place.name}`)),
          ),
      ),
    );
  return answered(asked, ({ answers }) =>
    answers.map((answer) =>
      el(
        "div.answer",
        el("h3", signed(MOODS[answer.mood], answer.headline)),
        answer.causes.map(cause),
        el(
          "ul.places",
          [
            ...Map.groupBy(answer.places, (p) => JSON.stringify([p.verdict, p.causes])).values(),
          ].map(places),
        ),
      ),
    ),
  );
}

/** @param {Cause} cause */
const cause = ({ text, position, remedies }) =>
  el(
    "div.cause",
    el("p", text, " ", source(position)),
    remedies.length > 0 &&
      el(
        "dl.facts",
        [...Map.groupBy(remedies, (r) => REMEDIES[r.kind])].map(([label, its]) => [
          el("dt", label),
          its.map((r) => el("dd", r.fix ? advice(r.fix) : r.text, " ", source(r.position))),
        ]),
      ),
  );

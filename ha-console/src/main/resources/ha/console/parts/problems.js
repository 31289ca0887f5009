// The problems, each with what the cluster does next and what the user can do.

import { capital, el, joined, useState } from "../base/dom.js";
import { nodeLink, resourceLink } from "../base/route.js";
import { ago, ahead } from "../base/time.js";
import { advice, codeTag } from "./offer.js";
import { sign } from "./signs.js";

/** So many leave the rest of the page in sight; the worst come first. */
const AT_FIRST = 4;

/** @param {{ problems: StatusProblem[] }} props */
export function Problems({ problems }) {
  const [all, setAll] = useState(false);
  if (!problems.length) return null;
  return [
    el(
      "ul.problems",
      { "aria-label": "Problems" },
      (all ? problems : problems.slice(0, AT_FIRST)).map(problem),
    ),
    problems.length > AT_FIRST &&
      el(
        "button.more",
        { "aria-expanded": all, onClick: () => setAll(!all) },
        all ? "Show fewer" : `Show all ${problems.length}`,
      ),
  ];
}

/** @param {StatusProblem} p */
function problem(p) {
  const grave = p.severity === "ERROR";
  const next = p.next || (grave && "nothing happens automatically; an administrator must act");
  const fixes = p.fixes.map(advice);
  const about = [
    p.since && ago(p.since),
    p.resource && resourceLink(p.resource),
    p.node && nodeLink(p.node),
    codeTag(p.code),
  ];
  return el(
    "li",
    sign(grave ? "bad" : "doubtful"),
    el("div.what", el("strong", p.text), el("span.faint", joined(about.filter(Boolean), " · "))),
    (next || fixes.length > 0) &&
      el(
        "dl.facts",
        next && [
          el("dt", "Next"),
          el("dd", capital(next), p.nextAt && el("strong", " · ", ahead(p.nextAt))),
        ],
        fixes.map((fix, i) => [
          el("dt", i ? "Or" : p.needsAction ? "Action required" : "Suggestion"),
          el("dd", fix),
        ]),
      ),
  );
}

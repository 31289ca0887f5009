// The dependencies between resources.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el } from "../base/dom.js";
import { graphs } from "../parts/graph.js";
import { source } from "../parts/offer.js";
import { answered, heading, nothing, panel } from "../parts/panel.js";

/** @typedef {import("../base/answer.js").Asked<Answers["dependencies"]>} AskedDependencies */

/** @param {{ status: ClusterStatus }} props */
export function Dependencies({ status }) {
  const asked = useAnswer(() => get("dependencies"));
  return [
    heading(
      "Dependencies",
      "An arrow points from a resource to a resource that depends on it. A dashed arrow is an optional constraint.",
    ),
    panel("Dependency graph", Drawings, { asked, status }),
    panel("All dependencies between resources", Sentences, { asked }),
  ];
}

/** @param {{ asked: AskedDependencies, status: ClusterStatus }} props */
function Drawings({ asked, status }) {
  return answered(asked, ({ dependencies }) => {
    const drawn = graphs(status.resources, dependencies);
    return drawn.length
      ? drawn
      : nothing(dependencies.length ? "See the list below." : "No resource depends on another.");
  });
}

/** @param {{ asked: AskedDependencies, about?: string[] }} props */
export function Sentences({ asked, about }) {
  return answered(asked, ({ dependencies, more }) => {
    const shown = dependencies.filter(
      (d) => !about || about.includes(d.resource) || about.includes(d.on),
    );
    return [
      shown.length
        ? el(
            "ul.plain",
            shown.map((d) => el("li", d.text, " ", source(d.position))),
          )
        : nothing("None."),
      more && nothing("The list is truncated."),
    ];
  });
}

// The definitions in force, so that the line which a reason names can be read.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, useEffect } from "../base/dom.js";
import { ago } from "../base/time.js";
import { answered, heading, panel } from "../parts/panel.js";

/** @param {{ status: ClusterStatus, name: string }} props the name is the number of a line */
export function Definitions({ status, name }) {
  return [
    heading("Configuration", [
      "To change it, run ",
      el("code", "hactl config edit"),
      " or ",
      el("code", "hactl apply FILE"),
      ".",
    ]),
    el(
      "div.columns",
      panel(`Revision ${status.revision}`, Text, { marked: Number(name) }),
      panel("Revisions", Revisions, {}),
    ),
  ];
}

/** @param {{ marked: number }} props */
function Text({ marked }) {
  const asked = useAnswer(() => get("config"));
  useEffect(() => {
    document.querySelector(".text mark")?.scrollIntoView({ block: "center" });
  }, [marked, !asked.answer]);
  return answered(asked, ({ yaml }) =>
    el(
      "ol.text",
      yaml
        .trimEnd()
        .split("\n")
        .map((line, i) => el("li", i + 1 === marked ? el("mark", line) : line || " ")),
    ),
  );
}

function Revisions() {
  return answered(
    useAnswer(() => get("config/revisions")),
    ({ revisions }) =>
      el(
        "ul.plain",
        revisions.map((r) =>
          el(
            "li",
            el("strong", r.number),
            " ",
            r.reason,
            el("span.aside", `${r.author} · `, ago(r.at)),
          ),
        ),
      ),
  );
}

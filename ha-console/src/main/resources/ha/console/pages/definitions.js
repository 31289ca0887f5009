// The current configuration, its editor and its revisions.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, h, useEffect, useState } from "../base/dom.js";
import { may } from "../base/live.js";
import { ago } from "../base/time.js";
import { dialogButton, draft, Editor, Rollback } from "../parts/config-editor.js";
import { answered, heading, panel } from "../parts/panel.js";

/** @param {{ status: ClusterStatus, name: string }} props the name is the number of a line */
export function Definitions({ status, name }) {
  const admin = may("ADMIN");
  const edit = draft.use();
  const { revision } = status;
  return [
    heading(
      "Configuration",
      admin
        ? "Each change is checked and previewed before you apply it."
        : "Changing the configuration requires the admin role.",
    ),
    el(
      "div.columns",
      admin && edit
        ? panel(`Editing revision ${edit.base}`, Editor, { edit, revision })
        : panel(`Revision ${revision}`, Text, { marked: Number(name) }),
      panel("Revisions", Revisions, { current: revision, canRollBack: admin && !edit }),
    ),
  ];
}

/** @param {{ marked: number }} props */
function Text({ marked }) {
  const asked = useAnswer(() => get("config"));
  useEffect(() => {
    document.querySelector(".text mark")?.scrollIntoView({ block: "center" });
  }, [marked, !asked.answer]);
  return answered(asked, ({ number, yaml }) => [
    may("ADMIN") &&
      el(
        "div.buttons",
        el("button", { onClick: () => draft.set({ base: number, original: yaml, yaml }) }, "Edit"),
      ),
    el(
      "ol.text",
      yaml
        .trimEnd()
        .split("\n")
        .map((line, i) => el("li", i + 1 === marked ? el("mark", line) : line || " ")),
    ),
  ]);
}

/** @param {{ current: number, canRollBack: boolean }} props */
function Revisions({ current, canRollBack }) {
  const [rollback, setRollback] = useState(
    /** @type {{ to: number, base: number } | undefined} */ (undefined),
  );
  const list = answered(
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
            canRollBack &&
              r.number < current &&
              dialogButton(`Roll back to ${r.number}`, () =>
                setRollback({ to: r.number, base: current }),
              ),
          ),
        ),
      ),
  );
  return [list, rollback && h(Rollback, { ...rollback, onClose: () => setRollback(undefined) })];
}

// The dialog that sends a test alert from every node, because any node may have to send real ones.

import { askAgain, useOnce } from "../base/answer.js";
import { post } from "../base/api.js";
import { el, h, useState } from "../base/dom.js";
import { may, status } from "../base/live.js";
import { dialogButton } from "./config-editor.js";
import { openDialog } from "./job-dialog.js";
import { closeButton } from "./modal.js";
import { answered, nothing } from "./panel.js";
import { signed } from "./signs.js";

export const alertTestButton = () =>
  may("OPERATOR") &&
  dialogButton("Test alerts", () => openDialog("Test the alerts", AlertTest, {}));

function AlertTest() {
  // A node that joins later must not send an alert without a click.
  const [test, setTest] = useState({ number: 0, nodes: /** @type {NodeStatus[]} */ ([]) });
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const nodes = status.value?.nodes.filter((node) => node.version || node.links.length) ?? [];
    setTest({ number: test.number + 1, nodes });
  };
  return el(
    "form",
    { onSubmit },
    el("p", "Every node sends a test alert to every recipient. Check that each one arrives."),
    el(
      "div.stack",
      { role: "status" },
      test.nodes.map(({ name, version }) =>
        el(
          "div",
          { key: `${test.number} ${name}` },
          el("h3", `From ${name}`),
          version
            ? h(NodeResult, { name })
            : signed("doubtful", "Not tested, because it is offline"),
        ),
      ),
    ),
    el("div.buttons", closeButton("Close"), el("button.primary", "Send the test alerts")),
  );
}

/** @param {{ name: string }} props */
function NodeResult({ name }) {
  return answered(
    useOnce(() => post("node-alerts/test", { node: name }, name).finally(askAgain)),
    ({ recipients }) =>
      recipients.length
        ? el("ul.plain", recipients.map(outcome))
        : nothing("No alert recipients are configured."),
  );
}

/** A mailer can accept a message and still lose it. @param {Answers["node-alerts"]["recipients"][0]} recipient */
const outcome = ({ name, channel, failure, result }) =>
  el(
    "li",
    signed(
      failure ? "bad" : "ok",
      el("strong", name),
      `: ${failure ?? result ?? "accepted"}`,
      el("span.aside", channel),
    ),
  );

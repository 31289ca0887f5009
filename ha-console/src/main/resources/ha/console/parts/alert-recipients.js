// The alert recipients, and one node's latest deliveries to them.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { counted, el } from "../base/dom.js";
import { ago } from "../base/time.js";
import { answered, nothing } from "./panel.js";
import { signed } from "./signs.js";

/** @param {{ name: string }} props */
export function AlertRecipients({ name }) {
  return answered(
    useAnswer(() => get("node-alerts", { node: name }), name),
    ({ recipients }) =>
      recipients.length
        ? el("dl.facts", recipients.map(recipient))
        : nothing("No alert recipients are configured."),
  );
}

/** @param {Answers["node-alerts"]["recipients"][0]} recipient */
const recipient = ({ name, channel, pending, delivered, failure }) => [
  el("dt", name),
  el(
    "dd",
    channel,
    failure && el("div", signed("bad", failure)),
    pending > 0 && el("span.aside", `${counted(pending, "alert")} queued`),
    delivered && el("span.aside", "last sent from this node: ", ago(delivered)),
  ),
];

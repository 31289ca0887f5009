// How true this page is: who tells it, with what quorum, and how long ago.

import { el, joined, useEffect, useRef, useState } from "../base/dom.js";
import { me, silentSince } from "../base/live.js";
import { clusterLook } from "../base/looks.js";
import { age, ahead, clock, HOUR_MS, now } from "../base/time.js";
import { otherConsoles, useOtherConsoles } from "./other-consoles.js";
import { signed, state } from "./signs.js";

/** A screen reader is not interrupted more often. */
const ANNOUNCE_EVERY_MS = 4000;

const EXPIRY_WARNING_MS = 14 * 24 * HOUR_MS;

/** @param {{ status: ClusterStatus }} props */
export function Truth({ status }) {
  const { quorum, leader, answeredBy } = status;
  const silent = silentSince.value;
  const here = me().node;
  const consoles = useOtherConsoles(status);
  if (silent) {
    return el(
      "div.truth.silent",
      signed(
        "doubtful",
        el("strong", `No updates from ${here} for `, age(silent), "."),
        ` This page shows the state at ${clock(silent)}. Reconnecting. `,
        status.nodes.length > 1 && "The cluster may still be running. ",
        otherConsoles(status, consoles),
      ),
    );
  }
  const votes = `${quorum.votes} of ${quorum.total} votes`;
  if (!leader || !quorum.held) {
    return el(
      "div.truth.partial",
      signed(
        "doubtful",
        el("strong", `This is the view of ${answeredBy} only.`),
        ` It has no leader (${votes}, ${quorum.needed} needed). Other nodes may have newer information. `,
        otherConsoles(status, consoles),
      ),
    );
  }
  const facts = [
    `from ${here}`,
    `leader ${leader}`,
    `quorum with ${votes}${2 * quorum.votes > quorum.total ? "" : ` (${quorum.reason})`}`,
    `revision ${status.revision}`,
    ...expiryWarning(me().tokenExpires),
  ];
  return el("div.truth", state({ sign: "well", words: "Live" }), el("span", joined(facts, " · ")));
}

/** @param {Instant | undefined} expires */
const expiryWarning = (expires) =>
  expires && Date.parse(expires) - now() < EXPIRY_WARNING_MS
    ? [el("strong", "your token expires ", ahead(expires))]
    : [];

/** Tells screen readers and the tab's title how the cluster is. @param {{ status: ClusterStatus }} props */
export function Announcer({ status }) {
  const words = silentSince.value ? "Disconnected" : clusterLook(status).words;
  const sentence = silentSince.value
    ? `No updates from ${me().node}`
    : `${words}. ${status.problems[0]?.text ?? ""}`;
  const [said, setSaid] = useState(sentence);
  const newest = useRef(sentence);
  newest.current = sentence;
  useEffect(() => {
    const timer = setInterval(() => setSaid(newest.current), ANNOUNCE_EVERY_MS);
    return () => (clearInterval(timer), (document.title = "ha"));
  }, []);
  // Not an effect: those wait for a frame, which a tab in the background does not draw.
  document.title = `${words} · ${status.cluster}`;
  return el("div.spoken", { role: "status" }, said);
}

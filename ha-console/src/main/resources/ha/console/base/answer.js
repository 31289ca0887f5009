// A question whose answer is kept up to date.

import { useEffect, useRef, useState } from "./dom.js";
import { silentSince, status } from "./live.js";
import { pause } from "./time.js";

/** However restless the cluster is, a question is not asked more often. */
const AT_MOST_EVERY_MS = 1000;

/** Some answers change although the status does not. */
const AT_LEAST_EVERY_MS = 15_000;
const AFTER_REFUSAL_MS = 5000;

/**
 * Neither of both while it is first asked.
 * @template T
 * @typedef {{ answer?: T, refusal?: Error }} Asked
 */

/**
 * Asks now and whenever the status changes, one call at a time.
 * @template T
 * @param {() => Promise<T>} ask
 * @param {string} [about] what is asked about; an answer about something else is never returned
 * @returns {Asked<T>}
 */
export function useAnswer(ask, about = "") {
  const [told, setTold] = useState(/** @type {Asked<T> & { about?: string }} */ ({}));
  const newest = useRef(ask);
  newest.current = ask;
  useEffect(() => {
    let wanted = true;
    (async () => {
      while (wanted) {
        const basis = status.value;
        const result = await newest.current().then(
          (answer) => ({ answer }),
          (refusal) => ({ refusal }),
        );
        if (wanted) setTold({ ...result, about });
        const due = performance.now() + ("answer" in result ? AT_LEAST_EVERY_MS : AFTER_REFUSAL_MS);
        const isCurrent = () => status.value === basis && performance.now() < due;
        do await pause(AT_MOST_EVERY_MS);
        while (wanted && (document.hidden || silentSince.value || isCurrent()));
      }
    })();
    return () => (wanted = false);
  }, [about]);
  return told.about === about ? told : {};
}

// A question whose answer is kept up to date.

import { useEffect, useRef, useState } from "./dom.js";
import { silentSince, status } from "./live.js";
import { pause } from "./time.js";

/** However restless the cluster is, a question is not asked more often. */
const AT_MOST_EVERY_MS = 1000;

/** Some answers change although the status does not. */
const AT_LEAST_EVERY_MS = 15_000;
const AFTER_REFUSAL_MS = 5000;

let changes = 0;

/** Repeats all questions soon. It is for a change that the status does not show. */
export const askAgain = () => changes++;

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
 * @param {(answer: T) => number | undefined} [intervalMs] for an answer that is outdated sooner
 * @returns {Asked<T>}
 */
export function useAnswer(ask, about = "", intervalMs) {
  const [told, setTold] = useState(/** @type {Asked<T> & { about?: string }} */ ({}));
  const newest = useRef(ask);
  newest.current = ask;
  useEffect(() => {
    let wanted = true;
    (async () => {
      while (wanted) {
        const [basis, known] = [status.value, changes];
        const result = await newest.current().then(
          (answer) => ({ answer }),
          (refusal) => ({ refusal }),
        );
        if (wanted) setTold({ ...result, about });
        const interval = "answer" in result ? intervalMs?.(result.answer) : AFTER_REFUSAL_MS;
        const due = performance.now() + (interval ?? AT_LEAST_EVERY_MS);
        const isCurrent = () =>
          status.value === basis && changes === known && performance.now() < due;
        do await pause(AT_MOST_EVERY_MS);
        while (wanted && (document.hidden || silentSince.value || isCurrent()));
      }
    })();
    return () => (wanted = false);
  }, [about]);
  return told.about === about ? told : {};
}

/**
 * Asks once for each `about`, because the answer is expensive or does not change.
 * @template T
 * @param {() => Promise<T>} ask
 * @returns {Asked<T>}
 */
export function useOnce(ask, about = "") {
  const [told, setTold] = useState(/** @type {Asked<T> & { about?: string }} */ ({}));
  useEffect(() => {
    let wanted = true;
    ask().then(
      (answer) => wanted && setTold({ answer, about }),
      (refusal) => wanted && setTold({ refusal, about }),
    );
    return () => (wanted = false);
  }, [about]);
  return told.about === about ? told : {};
}

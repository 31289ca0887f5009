// Links to the consoles of the other servers, for the moment when this page's node fails.

import { get } from "../base/api.js";
import { el, joined, useEffect, useState } from "../base/dom.js";
import { me } from "../base/live.js";

const REFRESH_MS = 60_000;
const MAX_SERVERS = 3;
const MAX_ADDRESSES = 4;

/** A witness is not trusted, so users must not log in to it. @param {ClusterStatus} status */
const otherServers = (status) =>
  status.nodes.filter(({ name }) => name !== me().node && !status.witnesses.includes(name));

/**
 * Queries the other servers in advance, because a failed node cannot be asked.
 * @param {ClusterStatus} status
 * @returns {Record<string, NodeConsole>} the last answer of each server
 */
export function useOtherConsoles(status) {
  const [known, setKnown] = useState(/** @type {Record<string, NodeConsole>} */ ({}));
  const online = otherServers(status)
    .filter((node) => node.standing === "MEMBER")
    .map((node) => node.name)
    .slice(0, MAX_SERVERS);
  useEffect(() => {
    const refresh = () =>
      online.forEach((node) =>
        get("node-console", { node }).then(
          (answer) => setKnown((before) => ({ ...before, [node]: answer })),
          () => {}, // The previous answer is still the best guess.
        ),
      );
    refresh();
    const timer = setInterval(refresh, REFRESH_MS);
    return () => clearInterval(timer);
  }, [online.join()]);
  return known;
}

/** @param {string} host */
const isAddress = (host) => /^([\d.]+|\[.*\])$/.test(host);

/**
 * Sorts a server's URLs, so that the one most similar to this page's host comes first.
 * @param {string[]} urls
 * @param {string} here this page's host
 */
export function byLikelihood(urls, here) {
  const hosts = urls.map((url) => new URL(url));
  const domain = isAddress(here) ? "" : here.replace(/^[^.]*/, "");
  for (const url of hosts) {
    // A server knows only its short name, which the browser may be unable to resolve.
    if (!isAddress(url.hostname) && !url.hostname.includes(".")) url.hostname += domain;
  }
  const score = (/** @type {URL} */ { hostname }) => {
    if (isAddress(hostname) !== isAddress(here)) return -1;
    const differs = [...hostname].findIndex((letter, i) => letter !== here[i]);
    return differs < 0 ? hostname.length : differs;
  };
  return hosts.sort((a, b) => score(b) - score(a));
}

/** @param {ClusterStatus} status @param {Record<string, NodeConsole>} known */
export function otherConsoles(status, known) {
  const others = otherServers(status).map((node) => node.name);
  const open = others.filter((name) => known[name]?.urls.length).slice(0, MAX_SERVERS);
  if (open.length === 0) {
    const names = others.slice(0, 2).join(" or ");
    return names && ["To check, run ", el("code", "hactl console"), ` on ${names}.`];
  }
  return open.map((name) => {
    const [best, ...rest] = byLikelihood(known[name].urls, location.hostname);
    const link = (/** @type {URL} */ url) => ({ href: url.origin + "/" + location.hash });
    return el(
      "span.other-console",
      el("a.continue", link(best), `Continue on ${name}`),
      el(
        "span",
        `at ${best.hostname}`,
        rest.length > 0 && ", or try ",
        joined(
          rest.slice(0, MAX_ADDRESSES - 1).map((url) => el("a", link(url), url.hostname)),
          ", ",
        ),
      ),
    );
  });
}

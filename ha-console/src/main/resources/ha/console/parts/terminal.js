// xterm.js, loaded on first use.

/** @type {Promise<unknown> | undefined} */
let loading;

/** @param {string} tag @param {object} properties */
const load = (tag, properties) =>
  new Promise((onload, reject) => {
    const onerror = () => reject(new Error("the terminal could not be loaded; reload the page"));
    document.head.append(
      Object.assign(document.createElement(tag), properties, { onload, onerror }),
    );
  });

export const loadTerminal = () =>
  (loading ??= Promise.all([
    load("script", { src: "xterm/xterm.js" }),
    load("link", { rel: "stylesheet", href: "xterm/xterm.css" }),
  ]));

/** Call `loadTerminal` first. @param {HTMLElement} parent */
export function openTerminal(parent) {
  const terminal = new Terminal({
    // A serial line cannot report a window size, so guests assume this one.
    cols: 80,
    rows: 24,
    scrollback: 5000,
    fontFamily: getComputedStyle(parent).fontFamily,
    // The other renderer needs inline styles, which our Content-Security-Policy forbids.
    rendererType: "canvas",
    logLevel: "off",
  });
  terminal.open(parent);
  return terminal;
}

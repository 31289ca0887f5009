// xterm.js, loaded on first use.

import { loadLibrary } from "../base/assets.js";

/** The control sequences that xterm.js repeats as often as their number says. */
const REPEATED = [..."ILMSTZb"].map((final) => ({ final }));

/** A larger count is no real output, and would block the tab for minutes. */
const MAX_REPEATS = 255;

/** For a font size at which all 80 columns fit on a phone. */
const CELL_WIDTH_EM = 0.61;
const MARGIN_PX = 60;

export const loadTerminal = () => loadLibrary("xterm/xterm.js", "xterm/xterm.css");

/** Call `loadTerminal` first. @param {HTMLElement} parent */
export function openTerminal(parent) {
  const terminal = new Terminal({
    // A serial line cannot report a window size, so guests assume this one.
    cols: 80,
    rows: 24,
    scrollback: 5000,
    fontFamily: getComputedStyle(parent).fontFamily,
    fontSize: Math.max(
      6,
      Math.min(
        15,
        Math.floor(((parent.parentElement?.clientWidth ?? 0) - MARGIN_PX) / 80 / CELL_WIDTH_EM),
      ),
    ),
    // The other renderer needs inline styles, which our Content-Security-Policy forbids.
    rendererType: "canvas",
    logLevel: "off",
  });
  for (const sequence of REPEATED)
    terminal.parser.registerCsiHandler(sequence, ([count]) => Number(count) > MAX_REPEATS);
  terminal.open(parent);
  return terminal;
}

// The load of a VM or a server over the last hour, day or week.

import { useAnswer, useOnce } from "../base/answer.js";
import { get } from "../base/api.js";
import { loadLibrary } from "../base/assets.js";
import { counted, el, h, useEffect, useRef, useState } from "../base/dom.js";
import { theme } from "../base/preferences.js";
import { size } from "../base/sizes.js";
import { duration, HOUR_MS, minute, moment, now, shortDay } from "../base/time.js";
import { answered, choice, nothing } from "./panel.js";
import { signed } from "./signs.js";
import { percent, rate } from "./usage.js";

/** @typedef {{ title: string, format: (value: number) => string, minimum: number, lines: [keyof MeasuredLoad, string][] }} ChartKind */

/** @type {ChartKind[]} */
const CHARTS = [
  { title: "CPU", format: percent, minimum: 1, lines: [["cpu", "used"]] },
  { title: "Memory", format: size, minimum: 1024, lines: [["memory", "used"]] },
  {
    title: "Guest disks",
    format: rate,
    minimum: 1024,
    lines: [
      ["diskRead", "read"],
      ["diskWrite", "written"],
    ],
  },
  {
    title: "Guest network",
    format: rate,
    minimum: 1024,
    lines: [
      ["networkIn", "received"],
      ["networkOut", "sent"],
    ],
  },
];

/** @type {Record<string, number>} */
const HOURS = { hour: 1, day: 24, week: 168 };
const MARK_COLORS = { MIGRATION: "warning", FAILOVER: "bad", BACKUP: "faint" };
const HEIGHT_PX = 150;

const AXIS_FONT = "12px system-ui, sans-serif";

/** Midnight shows the day. @param {number} time */
const timeLabel = (time) => (minute(time) === "00:00" ? shortDay(time) : minute(time));

/** The width of an axis on which no label is clipped. @param {string[]} labels */
function labelWidth(labels) {
  const canvas = /** @type {CanvasRenderingContext2D} */ (
    document.createElement("canvas").getContext("2d")
  );
  canvas.font = AXIS_FONT;
  return Math.max(60, ...labels.map((label) => Math.ceil(canvas.measureText(label).width))) + 12;
}

/** @param {{ vm?: string, node?: string }} props */
export function LoadHistory({ vm, node }) {
  const [period, setPeriod] = useState("hour");
  const library = useOnce(() => loadLibrary("uplot/uPlot.iife.min.js", "uplot/uPlot.min.css"));
  const asked = useAnswer(
    () =>
      get(vm ? "usage/history" : "node-usage/history", { vm, node, period: period.toUpperCase() }),
    period,
    () => 30_000,
  );
  return [
    el("div.tools", choice("Period", Object.keys(HOURS), period, setPeriod)),
    answered(library, () =>
      answered(asked, (history) => [
        history.missing.length > 0 &&
          signed(
            "doubtful",
            `The measurements of ${history.missing.join(", ")} are not available now.`,
          ),
        history.points.length
          ? el(
              "div.charts",
              CHARTS.map((kind) => h(Chart, { kind, history, hours: HOURS[period] })),
            )
          : nothing("There are no measurements in this period. The first one takes two minutes."),
        markList(history.marks),
      ]),
    ),
  ];
}

/** @param {UsageHistory["marks"]} marks */
const markList = (marks) =>
  marks.length > 0 &&
  el(
    "details",
    el(
      "summary",
      `${counted(marks.length, "event")}: M is a migration, F a failover and B a backup`,
    ),
    el(
      "ul.plain.bounded",
      marks
        .toReversed()
        .map(({ at, kind, vm, to }) =>
          el("li", `${moment(at)}: ${kind.toLowerCase()} of ${vm}`, to && ` to ${to}`),
        ),
    ),
  );

/** @param {{ kind: ChartKind, history: UsageHistory, hours: number }} props */
function Chart({ kind, history, hours }) {
  const ref = useRef(/** @type {HTMLElement | null} */ (null));
  const values = history.points.flatMap(({ load }) =>
    kind.lines.flatMap(([key]) => load[key] ?? []),
  );
  const peak = Math.max(0, ...values);
  useEffect(() => {
    const area = /** @type {HTMLElement} */ (ref.current);
    const plot = new uPlot(options(kind, history, area, peak), columns(kind, history, hours), area);
    const observer = new ResizeObserver(() =>
      plot.setSize({ width: area.clientWidth, height: HEIGHT_PX }),
    );
    observer.observe(area);
    return () => (observer.disconnect(), plot.destroy());
  }, [JSON.stringify(history), theme.use()]);
  return el(
    "div",
    el(
      "h3",
      kind.title,
      el("span.faint", values.length ? ` · peak ${kind.format(peak)}` : " · not measured"),
    ),
    el("div", { ref, "aria-hidden": "true" }),
  );
}

/**
 * An interval without a measurement becomes a gap.
 * @param {ChartKind} kind @param {UsageHistory} history @param {number} hours
 * @returns {import("uplot").AlignedData}
 */
function columns({ lines }, { step, points }, hours) {
  const ms = duration(step);
  const loads = new Map(points.map(({ at, load }) => [Date.parse(at), load]));
  const first = Math.ceil(now() / ms) * ms - hours * HOUR_MS;
  const times = Array.from({ length: (hours * HOUR_MS) / ms + 1 }, (_, i) => first + i * ms);
  return [times, ...lines.map(([key]) => times.map((time) => loads.get(time)?.[key] ?? null))];
}

/**
 * @param {ChartKind} kind @param {UsageHistory} history @param {HTMLElement} area @param {number} peak
 * @returns {import("uplot").Options}
 */
function options({ lines, format, minimum }, { marks }, area, peak) {
  // A canvas cannot use the theme's variables.
  const color = (/** @type {string} */ name) => {
    area.style.borderTopColor = `var(--${name})`;
    return getComputedStyle(area).borderTopColor;
  };
  const axis = {
    font: AXIS_FONT,
    stroke: color("faint"),
    grid: { stroke: color("line"), width: 1 },
    ticks: { show: false },
  };
  const top = 2 ** Math.ceil(Math.log2(Math.max(minimum, peak)));
  const splits = [0, top / 2, top];
  const labels = splits.map(format);
  const drawMarks = (/** @type {import("uplot")} */ plot) => {
    const { ctx, bbox } = plot;
    ctx.save();
    Object.assign(ctx, { textAlign: "center", textBaseline: "bottom" });
    const labeled = { MIGRATION: -Infinity, FAILOVER: -Infinity, BACKUP: -Infinity };
    for (const { at, kind } of marks) {
      const x = plot.valToPos(Date.parse(at), "x", true);
      ctx.fillStyle = color(MARK_COLORS[kind]);
      ctx.fillRect(x, bbox.top, devicePixelRatio, bbox.height);
      if (x < labeled[kind] + 2 * ctx.measureText("M").width) continue;
      labeled[kind] = x;
      ctx.fillText(kind[0], x, bbox.top);
    }
    ctx.restore();
  };
  /** @type {import("uplot").Series[]} */
  const series = lines.map(([, label], i) => ({
    label,
    stroke: color(i ? "good" : "accent"),
    width: 2,
    dash: i ? [5, 3] : [],
    points: { show: true, size: 3 },
    value: (_, value) => (value == null ? "-" : format(value)),
  }));
  return {
    width: area.clientWidth,
    height: HEIGHT_PX,
    ms: 1,
    cursor: { y: false, drag: { x: false } },
    scales: { y: { range: [0, top] } },
    series: [{ label: "at", value: (_, time) => (time == null ? "-" : moment(time)) }, ...series],
    axes: [
      { ...axis, size: 38, space: 70, values: (_, ticks) => ticks.map(timeLabel) },
      { ...axis, size: labelWidth(labels), splits, values: () => labels },
    ],
    hooks: { draw: [drawMarks] },
  };
}

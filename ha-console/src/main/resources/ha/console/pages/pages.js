// All pages, by the first word of their address.

import { Definitions } from "./definitions.js";
import { Dependencies } from "./dependencies.js";
import { Fencing } from "./fencing.js";
import { Images } from "./images.js";
import { NodePage } from "./node.js";
import { Orders } from "./orders.js";
import { Overview } from "./overview.js";
import { ResourcePage } from "./resource.js";
import { ScreenPage } from "./screen.js";
import { SerialPage } from "./serial.js";
import { Timeline } from "./timeline.js";
import { Vms } from "./vms.js";
import { Volumes } from "./volumes.js";

/**
 * @typedef {object} Page
 * @property {string} path
 * @property {import("preact").FunctionComponent<{ status: ClusterStatus, name: string }>} view
 * @property {string} [label] in the navigation
 * @property {AccessRole} [role] that it takes
 */

/** @type {Page[]} */
export const PAGES = [
  { path: "", view: Overview, label: "Overview" },
  { path: "vms", view: Vms, label: "VMs" },
  { path: "timeline", view: Timeline, label: "Timeline" },
  { path: "dependencies", view: Dependencies, label: "Dependencies" },
  { path: "fencing", view: Fencing, label: "Fencing" },
  { path: "orders", view: Orders, label: "Overrides" },
  { path: "definitions", view: Definitions, label: "Configuration", role: "OPERATOR" },
  { path: "volumes", view: Volumes, label: "Volumes" },
  { path: "images", view: Images, label: "Images" },
  { path: "node", view: NodePage },
  { path: "resource", view: ResourcePage },
  { path: "screen", view: ScreenPage, role: "ADMIN" },
  { path: "serial", view: SerialPage, role: "ADMIN" },
];

// The whole console for a token that is limited to some VMs.

import { post } from "../base/api.js";
import { powerOff, restart, start, stop } from "../base/commands.js";
import { el, h, table, useState } from "../base/dom.js";
import { me, silentSince } from "../base/live.js";
import { nodesOf, resourceLook } from "../base/looks.js";
import { address, route } from "../base/route.js";
import { consoleLinks } from "../parts/guest-console.js";
import { closeButton, Modal } from "../parts/modal.js";
import { heading, nothing, panel, refused } from "../parts/panel.js";
import { Settings } from "../parts/settings.js";
import { state } from "../parts/signs.js";
import { ScreenPage } from "./screen.js";
import { SerialPage } from "./serial.js";

/** @param {{ status: ClusterStatus }} props */
export function OwnVms({ status }) {
  const [path, name = ""] = route.use();
  const silent = silentSince.use();
  const page = path === "screen" ? ScreenPage : path === "serial" ? SerialPage : undefined;
  return [
    el(
      "header.top",
      el(
        "div.bar",
        el("a.brand", { href: address() }, status.cluster),
        el("nav", el("a", { href: address() }, "Your VMs")),
        h(Settings, { tabs: [] }),
      ),
      silent && el("div.truth.silent", `No updates from ${me().node}. Reconnecting.`),
    ),
    el(
      "main",
      { class: silent && "stale" },
      page
        ? h(page, { key: name, status, name })
        : [
            heading("Your VMs", "You can use their screens and their power buttons."),
            panel("VMs", PowerButtons, { status }),
          ],
    ),
  ];
}

/** @param {{ status: ClusterStatus }} props */
function PowerButtons({ status }) {
  const [command, setCommand] = useState(/** @type {Command | undefined} */ (undefined));
  if (!status.resources.length)
    return nothing("The VMs of your token no longer exist. Ask an administrator.");
  const rows = status.resources.map((vm) => {
    const stopped = vm.targetRole === "STOPPED";
    const runs = nodesOf(vm).length > 0;
    const buttons = [stopped ? start : stop, runs && !stopped && restart, runs && powerOff].map(
      (make) =>
        make && el("button", { onClick: () => setCommand(make(vm.id)) }, `${make(vm.id).label}…`),
    );
    return [
      el("strong", vm.id),
      state(resourceLook(vm)),
      el("div.tools", consoleLinks(vm.id), buttons),
    ];
  });
  return [
    table(["VM", "State", "Commands"], rows),
    command && h(Confirmation, { command, onClose: () => setCommand(undefined) }),
  ];
}

/** @param {{ command: Command, onClose: () => void }} props */
function Confirmation({ command: { title, meaning, order }, onClose }) {
  const [error, setError] = useState(/** @type {Error | undefined} */ (undefined));
  const onClick = (/** @type {MouseEvent} */ event) =>
    event.detail < 2 && post("orders", { order: { ...order, reason: "" } }).then(onClose, setError);
  return h(
    Modal,
    { title, onClose },
    el("p", meaning),
    el("div", { role: "alert" }, error && refused(error)),
    el("div.buttons", closeButton("Cancel"), el("button.primary", { onClick }, title)),
  );
}

// What stands around every page, and what stands in its place while nobody is logged in.

import { el, h, useLayoutEffect, useRef } from "./base/dom.js";
import * as live from "./base/live.js";
import { clusterLook, notableOverrides } from "./base/looks.js";
import { shortcuts, theme } from "./base/preferences.js";
import { address, route } from "./base/route.js";
import { OwnVms } from "./pages/own-vms.js";
import { PAGES } from "./pages/pages.js";
import { CommandDialog } from "./parts/command-dialog.js";
import { UploadNotice } from "./parts/image-upload.js";
import { LoginForm } from "./parts/login.js";
import { Alone, heading } from "./parts/panel.js";
import { Settings } from "./parts/settings.js";
import { state } from "./parts/signs.js";
import { Announcer, Truth } from "./parts/truth.js";
import { ImportNotice } from "./parts/vm-import.js";

const logo = () => el("img", { src: "icon.svg", alt: "", width: 28, height: 28 });

export function Frame() {
  const [session, status, silent] = [live.session.use(), live.status.use(), live.silentSince.use()];
  document.documentElement.dataset.theme = theme.use();
  if (session instanceof Error) return el("main.door", logo(), h(LoginForm, { why: session }));
  if (!session || !status)
    return el(
      "main.door",
      logo(),
      el("h1", silent ? "The daemon does not respond. Retrying…" : "Connecting…"),
    );
  if (session.vms) return h(OwnVms, { status });
  return h(Console, { status, stale: silent !== undefined });
}

function toContent() {
  /** @type {HTMLElement | null} */ (document.querySelector("main h1"))?.focus({
    preventScroll: true,
  });
}

/** @param {{ status: ClusterStatus, stale: boolean }} props */
function Console({ status, stale }) {
  const [path, name = ""] = route.use();
  const keys = shortcuts.use() === "on";
  const pages = PAGES.filter((page) => live.may(page.role ?? "VIEWER"));
  const tabs = pages.filter((page) => page.label);
  const page = pages.find((one) => one.path === path);
  const overrides = notableOverrides(status);
  const first = useRef(true);
  useLayoutEffect(() => {
    if (!first.current) toContent();
    first.current = false;
    scrollTo(0, 0);
  }, [path, name]);
  return [
    el(
      "header.top",
      el("button.skip", { onClick: toContent }, "Skip to the content"),
      el(
        "div.bar",
        el("a.brand", { href: address() }, logo(), status.cluster || "ha"),
        el(
          "nav",
          tabs.map((tab, i) =>
            el(
              "a",
              {
                href: address(tab.path),
                "aria-current": tab === page ? "page" : undefined,
                "aria-keyshortcuts": keys ? i + 1 : undefined,
              },
              tab.label,
              tab.path === "orders" && overrides.length > 0 && el("span.count", overrides.length),
            ),
          ),
        ),
        path !== "" && !stale && el("a.health", { href: address() }, state(clusterLook(status))),
        h(Settings, { tabs }),
      ),
      h(
        Alone,
        {},
        h(Truth, { status }),
        h(Announcer, { status }),
        h(UploadNotice, {}),
        h(ImportNotice, {}),
      ),
    ),
    el(
      "main",
      { class: stale && "stale" },
      h(
        Alone,
        { key: `${path}/${name}` },
        page
          ? h(page.view, { status, name })
          : heading(
              "Page not found",
              "This page does not exist, or your role has no access to it.",
            ),
      ),
    ),
    h(CommandDialog, { status }),
  ];
}

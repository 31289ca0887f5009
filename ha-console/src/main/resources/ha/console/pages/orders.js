// All active overrides.

import { maintenance } from "../base/commands.js";
import { offer } from "../parts/offer.js";
import { OverrideTable } from "../parts/overrides.js";
import { heading, panel } from "../parts/panel.js";

/** @param {{ status: ClusterStatus }} props */
export function Orders({ status }) {
  return [
    heading(
      "Overrides",
      "Standby, maintenance mode, stopped resources and other settings that override the configuration.",
      offer(!status.maintenance && maintenance(true), "Cluster maintenance"),
    ),
    panel("Active overrides", OverrideTable, { overrides: status.overrides }),
  ];
}

// Every order in force, on one page.

import { maintenance } from "../base/commands.js";
import { offer } from "../parts/offer.js";
import { OverrideTable } from "../parts/overrides.js";
import { heading, panel } from "../parts/panel.js";

/** @param {{ status: ClusterStatus }} props */
export function Orders({ status }) {
  return [
    heading(
      "Orders",
      "Whatever overrides the definitions, with its owner and its end.",
      offer(!status.maintenance && maintenance(true), "Maintenance of the cluster"),
    ),
    panel("In force", OverrideTable, { overrides: status.overrides }),
  ];
}

// The lists that the forms for VMs offer.

import { useOnce } from "../base/answer.js";
import { get } from "../base/api.js";
import { el } from "../base/dom.js";
import { size } from "../base/sizes.js";
import { closeButton } from "./modal.js";
import { answered } from "./panel.js";

/** @typedef {import("./fields.js").Option} Option */

export const useChoices = () => useOnce(() => get("vms/choices"));

/**
 * A form, as soon as its lists have arrived.
 * @template T
 * @param {import("../base/answer.js").Asked<T>} asked @param {(answer: T) => Content} form
 */
export const whenListed = (asked, form) => [
  answered(asked, form),
  asked.answer === undefined && el("div.buttons", closeButton("Cancel")),
];

/** The bridges that all these servers have. @param {ServerChoices[]} servers */
export const commonBridges = (servers) =>
  servers[0]?.bridges.filter((name) => servers.every((one) => one.bridges.includes(name))) ?? [];

/** The label of a field for a VLAN. */
export const VLAN = "VLAN (optional)";

/** @param {string} vlan @param {string} mac */
export const networkProblem = (vlan, mac = "") =>
  (vlan.trim() !== "" &&
    !(/^\d{1,4}$/.test(vlan.trim()) && Number(vlan) >= 1 && Number(vlan) <= 4094) &&
    "the VLAN must be a number from 1 to 4094, or empty for an untagged interface") ||
  (!/^(([\da-f]{2}[:-]){5}[\da-f]{2})?$/i.test(mac.trim()) &&
    "enter a MAC address such as 52:54:00:12:34:56");

/** The volume groups that all these servers have. @param {ServerChoices[]} servers @returns {Option[]} */
export function commonVolumeGroups(servers) {
  const byName = Map.groupBy(
    servers.flatMap((server) => server.volumeGroups),
    (group) => group.name,
  );
  return [...byName]
    .filter(([, groups]) => groups.length === servers.length)
    .map(([name, groups]) => [
      name,
      `${name} (${size(Math.min(...groups.map((group) => group.freeBytes)))} free)`,
    ]);
}

/** @param {LibraryImage[]} images @returns {Option[]} */
export const imageOptions = (images) =>
  images.map(({ name, bytes }) => [name, `${name} (${size(bytes)})`]);

/** @param {LibraryImage} image */
export const isIso = ({ format }) => format.toLowerCase() === "iso";

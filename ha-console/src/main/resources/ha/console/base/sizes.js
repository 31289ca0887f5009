// Sizes for people and for the configuration.

const UNITS = ["bytes", "KiB", "MiB", "GiB", "TiB"];

/** "512 MiB", "1.5 GiB". @param {number} bytes */
export function size(bytes) {
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), UNITS.length - 1);
  return `${Number((bytes / 1024 ** power).toFixed(power ? 1 : 0))} ${UNITS[power]}`;
}

/** A size in GiB as bytes, rounded up to whole MiB. @param {string} text */
export const gibBytes = (text) => Math.ceil(Number(text) * 1024) * 2 ** 20;

/** @param {string} text in GiB */
export const isSize = (text) => Number.isSafeInteger(gibBytes(text)) && gibBytes(text) > 0;

/** A size in GiB as a value of the configuration, such as "40G". @param {string} text */
export function sizeValue(text) {
  const mib = gibBytes(text) / 2 ** 20;
  return mib % 1024 ? `${mib}M` : `${mib / 1024}G`;
}

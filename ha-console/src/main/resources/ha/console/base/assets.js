// Loads a library on its first use.

/** @type {Map<string, Promise<unknown>>} */
const loading = new Map();

/** @param {string} tag @param {object} properties */
const load = (tag, properties) =>
  new Promise((onload, reject) => {
    const onerror = () => reject(new Error("a library could not be loaded; reload the page"));
    document.head.append(
      Object.assign(document.createElement(tag), properties, { onload, onerror }),
    );
  });

/** @param {string} src of the script @param {string} href of the style sheet */
export function loadLibrary(src, href) {
  const both =
    loading.get(src) ??
    Promise.all([load("script", { src }), load("link", { rel: "stylesheet", href })]);
  loading.set(src, both);
  return both;
}

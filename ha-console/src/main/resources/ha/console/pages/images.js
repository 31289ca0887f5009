// The image library: the ISOs and disk images that all servers have.

import { askAgain, useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, h, joined } from "../base/dom.js";
import { may } from "../base/live.js";
import { resourceLink } from "../base/route.js";
import { size } from "../base/sizes.js";
import { ago } from "../base/time.js";
import { ImageUpload, listImages } from "../parts/image-upload.js";
import { jobButton, JobDialog } from "../parts/job-dialog.js";
import { JobForm } from "../parts/job-form.js";
import { isImageJob, jobInterval, Jobs } from "../parts/jobs.js";
import { list, ranked } from "../parts/list.js";
import { answered, heading, nothing, panel } from "../parts/panel.js";
import { signed } from "../parts/signs.js";

/** The images are read last, so that they include the result of every finished job. */
async function library() {
  const { jobs } = await get("jobs");
  return { jobs: jobs.filter(isImageJob), images: await listImages() };
}

export function Images() {
  const asked = useAnswer(library, "", ({ jobs }) => jobInterval(jobs));
  return [
    heading("Images", "ISOs and disk images that are copied to all servers."),
    panel("Library", ImageTable, { asked }),
    may("ADMIN") && panel("Add an image", ImageUpload, { onAdded: askAgain }),
    panel("Jobs", Jobs, { asked }),
    h(JobDialog, {}),
  ];
}

/** @param {string} name */
const removeButton = (name) =>
  jobButton("Remove", `Remove ${name}`, JobForm, {
    fields: el(
      "p",
      "The file is deleted on all servers. Disks that were created from it do not need it.",
    ),
    request: { type: "RemoveImage", name },
    action: `Remove ${name}`,
  });

/** @param {{ asked: import("../base/answer.js").Asked<{ images: LibraryImage[] }> }} props */
function ImageTable({ asked }) {
  const admin = may("ADMIN");
  return answered(asked, ({ images }) => {
    if (!images.length) return nothing("The library has no images.");
    const rows = images.map(({ name, bytes, copies, missing, usedBy, added, sha256 }) => [
      name,
      ranked(bytes, size(bytes)),
      missing.length
        ? signed(copies.length ? "doubtful" : "bad", `missing on ${missing.join(", ")}`)
        : signed("ok", copies.join(", ")),
      usedBy.length ? joined(usedBy.map(resourceLink), ", ") : "none",
      ranked(Date.parse(added), ago(added)),
      el("code", { title: sha256 }, sha256.slice(0, 12)),
      ...(admin ? [el("div.tools", removeButton(name))] : []),
    ]);
    return list(
      "an image",
      ["Image", "Size", "Copies", "Used by", "Added", "SHA-256", ...(admin ? ["Commands"] : [])],
      rows,
    );
  });
}

// The image library: the ISOs and disk images that all servers have.

import { useAnswer } from "../base/answer.js";
import { get } from "../base/api.js";
import { el, h, joined, table, useState } from "../base/dom.js";
import { may } from "../base/live.js";
import { resourceLink } from "../base/route.js";
import { ago } from "../base/time.js";
import { dialogButton } from "../parts/config-editor.js";
import { fileSize, imageUpload, listImages } from "../parts/image-upload.js";
import { JobForm } from "../parts/job-form.js";
import { Jobs } from "../parts/jobs.js";
import { Modal } from "../parts/modal.js";
import { answered, heading, nothing, panel } from "../parts/panel.js";
import { signed } from "../parts/signs.js";

export function Images() {
  const [removing, remove] = useState("");
  const [changes, setChanges] = useState(0);
  const images = useAnswer(listImages, String(changes));
  const jobs = useAnswer(imageJobs, String(changes));
  const onChanged = () => setChanges((count) => count + 1);
  const onClose = () => remove("");
  const onStarted = () => {
    onChanged();
    onClose();
  };
  return [
    heading("Images", "ISOs and disk images that are copied to all servers."),
    panel("Library", ImageTable, { images, remove }),
    may("ADMIN") && panel("Add an image", UploadPanel, { onChanged }),
    panel("Jobs", Jobs, { asked: jobs }),
    removing &&
      h(
        Modal,
        { title: `Remove ${removing}`, onClose },
        h(JobForm, {
          fields: el(
            "p",
            "The file is deleted on all servers. Disks that were created from it do not need it.",
          ),
          request: { type: "RemoveImage", name: removing },
          action: `Remove ${removing}`,
          onStarted,
        }),
      ),
  ];
}

const imageJobs = () =>
  get("jobs").then(({ jobs }) => ({
    jobs: jobs.filter((job) => job.plan.kind.endsWith("_IMAGE")),
  }));

/** @param {{ onChanged: () => void }} props */
const UploadPanel = ({ onChanged }) => imageUpload(onChanged);

/** @param {{ images: import("../base/answer.js").Asked<LibraryImage[]>, remove: (name: string) => void }} props */
function ImageTable({ images, remove }) {
  const admin = may("ADMIN");
  return answered(images, (all) => {
    if (!all.length) return nothing("The library has no images.");
    const rows = all.map(({ name, bytes, copies, missing, usedBy, added, sha256 }) => [
      name,
      fileSize(bytes),
      missing.length
        ? signed(copies.length ? "doubtful" : "bad", `missing on ${missing.join(", ")}`)
        : signed("ok", copies.join(", ")),
      usedBy.length
        ? joined(
            usedBy.map((vm) => resourceLink(vm)),
            ", ",
          )
        : "none",
      ago(added),
      el("code", { title: sha256 }, sha256.slice(0, 12)),
      ...(admin
        ? [
            el(
              "div.tools",
              dialogButton("Remove", () => remove(name)),
            ),
          ]
        : []),
    ]);
    return table(
      ["Image", "Size", "Copies", "Used by", "Added", "SHA-256", ...(admin ? ["Commands"] : [])],
      rows,
    );
  });
}

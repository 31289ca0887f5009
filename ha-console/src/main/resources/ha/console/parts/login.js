// The login form, shown in place of the console while nobody is logged in.

import { capital, el, useState } from "../base/dom.js";
import { logInWithToken } from "../base/live.js";
import { line } from "./offer.js";
import { refused } from "./panel.js";

/** @param {{ why: Error }} props the reason that there is no session */
export function LoginForm({ why }) {
  const [refusal, setRefusal] = useState(
    /** @type {import("../base/api.js").Refusal | undefined} */ (undefined),
  );
  const [busy, setBusy] = useState(false);
  const [shown, setShown] = useState(false);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    // Password managers can fill a field without an input event, so read the form itself.
    const fields = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    setBusy(true);
    logInWithToken(String(fields.get("password")), fields.has("remember"))
      .catch(setRefusal)
      .finally(() => setBusy(false));
  };
  return [
    el("h1", "Not logged in"),
    !refusal && el("p.faint", capital(why.message), "."),
    el(
      "form.login",
      { method: "post", onSubmit: submit },
      // Password managers save a password under a user name.
      el("input", {
        name: "username",
        autocomplete: "username",
        defaultValue: "token",
        hidden: true,
      }),
      el(
        "label.field",
        "Token",
        el("input", {
          id: "token",
          name: "password",
          type: shown ? "text" : "password",
          autocomplete: "current-password",
          autocapitalize: "none",
          spellcheck: false,
          placeholder: "ha_…",
          maxLength: 200,
          required: true,
        }),
      ),
      checkbox("Show the token", { checked: shown, onChange: () => setShown(!shown) }),
      checkbox("Stay logged in for 30 days", { name: "remember" }),
      el("div", { role: "alert" }, refusal && !busy && refused(refusal)),
      el("button.primary", { disabled: busy }, "Log in"),
    ),
    el("p.faint", "Without a token, run this command on this node to get a one-time login link:"),
    line("hactl console"),
  ];
}

/** @param {string} label @param {Record<string, unknown>} attributes */
const checkbox = (label, attributes) =>
  el("label.option", el("input", { type: "checkbox", ...attributes }), label);

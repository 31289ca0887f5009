// Where the browser begins: log in, listen to the daemon, draw.

import { h } from "./base/dom.js";
import { logIn } from "./base/live.js";
import { Frame } from "./frame.js";

/** A link ends in "#TOKEN", a page in "#/…". The token is to stay in no address bar. */
function takeToken() {
  const token = /^#([^/].*)/.exec(location.hash)?.[1];
  if (token) history.replaceState(null, "", "#/");
  return token;
}

addEventListener("hashchange", () => {
  const token = takeToken();
  if (token) logIn(token);
});
logIn(takeToken());
preact.render(h(Frame, {}), document.body);

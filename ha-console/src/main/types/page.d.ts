// Preact's scripts leave this in the window, and "preact", which its own types declare.
declare const preactHooks: typeof import("preact/hooks");

// Defined by the script of xterm.js.
declare const Terminal: typeof import("xterm").Terminal;

/** The members of noVNC's class RFB that the pages use. Its package has no types. */
type VncClient = EventTarget & {
  disconnect(): void;
  focus(options?: FocusOptions): void;
  sendCredentials(credentials: { password: string }): void;
  sendCtrlAltDel(): void;
  sendKey(keysym: number, code: string | null, down?: boolean): void;
};
type VncClientClass = new (parent: HTMLElement, socket: object) => VncClient;

/** The answers that the page of a VM shows. */
type VmFacts = {
  name: string;
  details: VmDetails;
  /** Those that contain its disks. */
  volumes: ManagedVolume[];
  replicated: Volume[];
  jobs: Job[];
  clusterJobs: Job[];
  /** The one that cloud-init has set. */
  address?: string;
};

/** Whatever can stand in a page. */
type Content = import("preact").ComponentChildren;

/** How something is, at one glance: each has a shape and a colour of its own. */
type Sign = "ok" | "well" | "off" | "busy" | "doubtful" | "bad" | "next" | "promoted" | "person";

/** A sign and the same in words. */
type Look = { sign: Sign; words: string };

/** Something that a person can order. */
type Command = {
  /** On its button. */
  label: string;
  /** Above its dialog, and on the button that orders it. */
  title: string;
  /** What it means, for who is no specialist. */
  meaning: string;
  /** The arguments of hactl that do the same. */
  line: string[];
  /** The order of the API, without reason and end. */
  order: { type: string; resource?: string; node?: string; [component: string]: unknown };
  role: AccessRole;
  /** It can be told to end by itself. */
  expires?: boolean;
  /** What has to be typed first; a reason is then required, too. */
  typed?: string;
  /** It is taken where nobody leads, and so nobody could say what it causes. */
  withoutLeader?: boolean;
};

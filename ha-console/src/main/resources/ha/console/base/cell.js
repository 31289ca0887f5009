import { useLayoutEffect, useState } from "./dom.js";

/**
 * A value that changes; whatever uses it is drawn again then.
 * @template T
 */
export class Cell {
  /** @type {Set<() => void>} */
  #users = new Set();

  /** @param {T} value */
  constructor(value) {
    this.value = value;
  }

  /** @param {T} value */
  set(value) {
    this.value = value;
    this.#users.forEach((user) => user());
  }

  /** The value, for a component. */
  use() {
    const [, setSeen] = useState(() => this.value);
    useLayoutEffect(() => {
      const user = () => setSeen(() => this.value);
      this.#users.add(user);
      user();
      return () => this.#users.delete(user);
    }, [this]);
    return this.value;
  }
}

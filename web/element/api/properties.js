// Reflects the element's attributes as properties.

import { ATTRIBUTES } from "./attributes.js";

/** @typedef {PropertyDescriptor & ThisType<HTMLElement>} Descriptor */

/** @param {HTMLElement} prototype */
export function defineProperties(prototype) {
  for (const [name, { property, isBoolean }] of Object.entries(ATTRIBUTES)) {
    if (!property) continue;
    const method = Object.getOwnPropertyDescriptor(prototype, property)?.value;
    const plain = isBoolean ? booleanProperty(name) : textProperty(name);
    const descriptor = method ? methodProperty(name, method) : plain;
    Object.defineProperty(prototype, property, { ...descriptor, configurable: true, enumerable: !method });
  }
}

/**
 * Re-applies the properties that were set before the element was upgraded, which would hide those of its class.
 * @param {HTMLElement} element
 */
export function upgradeProperties(element) {
  for (const name of Object.keys(element)) {
    if (!(name in Object.getPrototypeOf(element))) continue;
    const value = Reflect.get(element, name);
    Reflect.deleteProperty(element, name);
    Reflect.set(element, name, value);
  }
}

/** @type {(name: string) => Descriptor} */
function textProperty(name) {
  return {
    get() {
      return this.getAttribute(name);
    },
    set(value) {
      setOrRemove(this, name, value);
    },
  };
}

/** @type {(name: string) => Descriptor} */
function booleanProperty(name) {
  return {
    get() {
      return this.hasAttribute(name);
    },
    set(value) {
      this.toggleAttribute(name, Boolean(value));
    },
  };
}

/**
 * `step` is both a method and an attribute. Frameworks assign to a property if there is one, so assigning anything but
 * a function sets the attribute.
 * @type {(name: string, method: Function) => Descriptor}
 */
function methodProperty(name, method) {
  return {
    get: () => method,
    set(value) {
      if (typeof value === "function") Object.defineProperty(this, name, { value, writable: true, configurable: true });
      else setOrRemove(this, name, value);
    },
  };
}

/** @type {(element: HTMLElement, name: string, value: unknown) => void} */
function setOrRemove(element, name, value) {
  if (value === undefined || value === null) element.removeAttribute(name);
  else element.setAttribute(name, String(value));
}

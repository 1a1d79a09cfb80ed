import type { RaftPlaygroundElement, RaftPlaygroundEvents } from "./index.js";

type Method =
  | "play" | "pause" | "step" | "seek" | "reset" | "crash" | "restart" | "partition" | "heal" | "write" | "setRule" | "command" | "holds"
  | "snapshot" | "getState" | "setState" | "shareUrl" | "toSVG" | "setAttribute" | "removeAttribute";

/** A playground in a frame. It has the events of the element, and its methods, each of which gives a promise. */
export type FramedPlayground = {
  [Name in Method]: (...args: Parameters<RaftPlaygroundElement[Name]>) => Promise<Awaited<ReturnType<RaftPlaygroundElement[Name]>>>;
} & {
  readonly ready: Promise<FramedPlayground>;
  addEventListener<Name extends keyof RaftPlaygroundEvents>(name: Name, listener: (event: RaftPlaygroundEvents[Name]) => void): void;
} & EventTarget;

/** The frame must show `embed.html`. If that has another origin than this page, its address must have `origin=` and this one. */
export function connect(frame: HTMLIFrameElement): FramedPlayground;

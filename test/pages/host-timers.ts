// Tells the host's timers from those of the test and of Playwright, which run in the same process, and keeps the
// host offline.
import { AsyncLocalStorage } from "node:async_hooks";
import { CookieJar } from "#programs/host/node/network/guarded-fetch";
import { lazy } from "#programs/host/platform/lazy";

/** A longer timer is a timeout or removes a notice, so nothing waits for it. */
export const DEBOUNCE_MAX_MS = 1000;

const host = new AsyncLocalStorage<object | undefined>();
const running = new Map<unknown, number>();

/** Runs `task`, and whatever it starts, as the host of `window`. */
export const inHost = <T>(window: object, task: () => T): T => host.run(window, task);
export const outsideHost = <T>(task: () => T): T => host.run(undefined, task);
export const currentHost = (): object | undefined => host.getStore();

export const hostTimers = (): readonly string[] => [...running.values()].map((ms) => `a host timer of ${ms} ms`);

const { setTimeout: start, clearTimeout: stop, fetch: request } = globalThis;
Object.assign(globalThis, {
  setTimeout: Object.assign((work: (...args: unknown[]) => void, ms = 0, ...args: unknown[]) => {
    if (!currentHost() || ms > DEBOUNCE_MAX_MS) return start(work, ms, ...args);
    const timer = start(() => {
      running.delete(timer);
      work(...args);
    }, ms);
    running.set(timer, ms);
    return timer;
  }, start),
  clearTimeout: (timer: NodeJS.Timeout | undefined) => {
    running.delete(timer);
    stop(timer);
  },
  fetch: (...args: Parameters<typeof fetch>) =>
    currentHost() ? Promise.reject(new TypeError("fetch failed")) : request(...args),
});

// Downloads do not use the global `fetch`.
const { network } = lazy;
const offline = { CookieJar, guardedFetch: () => () => Promise.reject(new Error("offline")) };
Object.assign(lazy, { network: async () => (currentHost() ? offline : network?.()) });

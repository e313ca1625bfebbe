// QuickJS, compiled to WebAssembly, with limits on time, memory and output. The guest has its own memory and globals,
// and only text passes in or out.
import { Intrinsics, JSException, type JSValueHandle, QuickJS } from "quickjs-wasi";
import { compiledScriptName } from "../source-error";
import { printable } from "./bridge-checks";

export interface MachineImage {
  /** QuickJS, with the polls that `scripts/build/interruptible.mjs` adds. */
  readonly wasm: Uint8Array<ArrayBuffer>;
  /** The bundle of `guest.ts`. */
  readonly guest: string;
}

export interface Machine {
  /** Evaluates a compiled simulation, without calling it. */
  load(code: string): void;
  /** Passes a request to the guest's `serve`, and returns its reply. */
  serve(request: string): string;
  /** Returns the guest's stack, for a function that the guest has called. */
  stack(): string;
  /** Returns whether a limit was exceeded. The machine is then destroyed, and every call throws the same error. */
  hasHalted(): boolean;
}

const memoryMax = 128 * 2 ** 20;
/**
 * The limits on one call from the engine. Polls measure work, so the outcome does not depend on the computer or its
 * load. They allow about two seconds, and the clock is only a backstop for unusually slow work.
 */
const pollsMax = 4000;
const callMsMax = 10_000;
/** The polls for which an interrupt is awaited. It has a stack trace, but built-in functions ignore it. */
const gracePolls = 100;
/** The text that the guest may send during one call, which is enough for a picture with several large photos. */
const charactersMax = 4 * 2 ** 20;

const tooLong = "A function did not finish, so the simulation was stopped. It may have a loop that does not end.";
const tooLarge = "A function returned or sent too much data, so the simulation was stopped.";
const outOfMemory = "The simulation ran out of memory, so it was stopped.";

/** `answer` handles the guest's requests. */
export async function startMachine(image: MachineImage, answer: (request: string) => string): Promise<Machine> {
  let depth = 0;
  let polls = 0;
  let characters = 0;
  let deadline = Infinity;
  let halt: Error | undefined;

  function haltWith(message: string, stack = ""): Error {
    vm.dispose();
    return (halt ??= Object.assign(new Error(message), { stack }));
  }

  function shouldInterrupt(): boolean {
    polls = performance.now() > deadline ? Math.max(polls, pollsMax) + 1 : polls + 1;
    if (polls > pollsMax + gracePolls) haltWith(tooLong);
    return polls > pollsMax;
  }

  const vm = await QuickJS.create({
    wasm: image.wasm,
    memoryLimit: memoryMax,
    timezoneOffset: 0,
    intrinsics: Intrinsics.ALL & ~(Intrinsics.PERFORMANCE | Intrinsics.DOM_EXCEPTION),
    interruptHandler: shouldInterrupt,
    // The guest has no clock, no randomness and no output.
    wasi: () => ({ clock_time_get: () => 0, random_get: () => 0, fd_write: () => 8 }),
  });

  function failureFrom(error: unknown): Error {
    if (halt) return halt;
    // QuickJS cannot continue after a trap, or after the stack of the page or the process has overflowed inside it.
    if (!(error instanceof JSException)) return haltWith(error instanceof Error ? error.message : tooLong);
    const message = printable(error.message);
    const stack = printable(error.stack ?? "");
    if (polls > pollsMax) return haltWith(tooLong, stack);
    if (message === "out of memory") return haltWith(outOfMemory, stack);
    error.dispose();
    return Object.assign(new Error(message), { stack });
  }

  function limited<T>(call: () => T): T {
    if (halt) throw halt;
    if (depth++ === 0) [polls, characters, deadline] = [0, 0, performance.now() + callMsMax];
    try {
      return call();
    } catch (error) {
      throw failureFrom(error);
    } finally {
      depth--;
    }
  }

  function textOf(handle: JSValueHandle | undefined): string {
    const text = handle?.toString() ?? "";
    characters += text.length;
    if (characters > charactersMax) throw haltWith(tooLarge);
    return text;
  }

  /** The library copies the handle that a host function returns, and leaves us to free it. */
  let lastAnswer: JSValueHandle | undefined;
  const askHost = vm.newFunction("askHost", (request) => {
    const text = answer(textOf(request));
    // The host's work on a request is not polled, so it has to be counted here.
    if (performance.now() > deadline) throw haltWith(tooLong);
    lastAnswer?.dispose();
    return (lastAnswer = vm.newString(text));
  });
  const start = vm.evalCode(`(askHost) => { "use strict"; ${image.guest}; return guest; }`, "guest.js");
  const guest = vm.callFunction(start, vm.undefined, askHost);
  const serve = guest.getProp("serve");
  const setScript = guest.getProp("setScript");
  const currentStack = guest.getProp("currentStack");
  const call = (target: JSValueHandle, ...args: JSValueHandle[]): string =>
    vm.callFunction(target, vm.undefined, ...args).consume(textOf);

  return {
    load: (code) => void limited(() => vm.evalCode(code, compiledScriptName).consume((made) => call(setScript, made))),
    serve: (request) => limited(() => vm.newString(request).consume((text) => call(serve, text))),
    stack: () => limited(() => call(currentStack)),
    hasHalted: () => halt !== undefined,
  };
}

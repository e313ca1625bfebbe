// Runs a compiled simulation in QuickJS, behind the interface of one that runs directly.
import type { CompiledScript } from "../public/kit";
import { Bridge } from "./bridge";
import { expandedSize, sizeMax } from "./bridge-checks";
import { type MachineImage, startMachine } from "./machine";
import { type HostServices, scriptId } from "./wire";

type ScopeFor = Parameters<CompiledScript>[0];

/** QuickJS has no `Intl`, so the host formats and compares text for it, always in English. */
const formats: HostServices["formats"] = {
  number: (options, value) => Number(value).toLocaleString("en", options),
  list: (options, items) => new Intl.ListFormat("en", options).format(items),
  plural: (options, count) => new Intl.PluralRules("en", options).select(count),
  compare: (options, a, b) => String(a).localeCompare(b, "en", options),
};

/** Writes to standard error, because standard output is reserved for a command's results. Callers keep it in memory. */
function createLog(): HostServices["log"] {
  let size = 0;
  return (...values) => {
    if (size > sizeMax) return;
    size += expandedSize(values);
    if (size > sizeMax) console.warn("The simulation has logged too much, so the rest is not shown.");
    else console.warn(...values);
  };
}

/** Nothing of `code` runs until the script is called. */
export async function createSandboxedScript(image: MachineImage, code: string): Promise<CompiledScript> {
  const machine = await startMachine(image, (request) => bridge.answer(request));
  const bridge: Bridge = new Bridge(machine.serve);

  function run(scopeFor: ScopeFor, enter = bridge.enter): unknown {
    bridge.enter = enter;
    // A lab stays on this side, and the guest knows it by its index.
    const labs: unknown[] = [];
    let hasStarted = false;
    const servicesFor = (...args: Parameters<ScopeFor>): HostServices => {
      if (hasStarted) throw new Error("The simulation asked for something that it was not given.");
      hasStarted = true;
      const { kit, define, reportAbsent, reportCache, reportChange, $loop, $call } = scopeFor(...args);
      const protocol: HostServices["protocol"] = (definition, sites) => {
        const lab = define(definition as Parameters<typeof define>[0], sites);
        return { title: lab.title, index: labs.push(lab) - 1 };
      };
      return {
        protocol,
        reportAbsent,
        reportCache,
        reportChange,
        cue: kit.cue,
        countRounds: $loop,
        countCalls: $call,
        formats,
        log: createLog(),
      };
    };
    const start = (): unknown => bridge.call(scriptId, [{ servicesFor }]);
    try {
      machine.load(code);
    } catch (syntaxError) {
      // The first line hands over the table of files, without which the error would have no position.
      machine.load(`${code.slice(0, code.indexOf("\n"))}}}`);
      start();
      throw syntaxError;
    }
    const exported = start() as { readonly index?: unknown } | null | undefined;
    return labs.find((_, index) => index === exported?.index);
  }
  return Object.assign(run, { sandbox: machine });
}

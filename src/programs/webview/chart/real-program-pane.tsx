// Runs an experiment on real programs when the user clicks, and shows the observations next to the study's results.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type {
  ProgramComparison,
  ProgramExperiment,
  ProgramResults,
} from "#simulator/lab-kit/charts/program-experiment";
import type { StudySettings } from "#simulator/lab-kit/charts/study";
import type { Palette } from "#simulator/views/tint";
import { ExhibitPane } from "../player/exhibit-pane";
import { Button } from "../ui/button";
import type { realProgramContract } from "#programs/wire/lab";
import type { RpcCall } from "#programs/wire/rpc";
import { announceFailure } from "../ui/status";

type Editor = RpcCall<typeof realProgramContract>;

export interface RealProgramPaneProps {
  readonly real: ProgramExperiment<StudySettings>;
  readonly settings: StudySettings;
  readonly tints: Palette;
  /** Shown until there is an observation. */
  readonly children: ComponentChildren;
}

type State =
  | { readonly kind: "asking" | "ready" | "running" }
  | { readonly kind: "absent" | "failed"; readonly why: string }
  /** `nth` counts the observations, and `more` is true while further ones are expected. */
  | { readonly kind: "seen"; readonly compared: ProgramComparison; readonly nth: number; readonly more: boolean };

/** Holds the state for one set of settings. Key it by the settings, so that a change resets it. */
export function RealProgramPane({
  real,
  settings,
  editor,
  tints,
  children,
}: RealProgramPaneProps & { readonly editor: Editor | undefined }): JSX.Element {
  const [state, setState] = useState<State>(
    editor ? { kind: "asking" } : { kind: "absent", why: "Real programs cannot run on a website." },
  );
  const running = useRef<AbortController | undefined>(undefined);
  const stop = (): void => {
    if (!running.current) return;
    running.current.abort();
    announceFailure(editor?.("stopReal", {}));
  };
  useEffect(() => {
    editor?.("whyNothingReal", {}).then(
      ({ why }) => setState(why === null ? { kind: "ready" } : { kind: "absent", why }),
      (error: unknown) => setState({ kind: "absent", why: errorMessage(error) }),
    );
    return stop;
  }, []);
  const start = (): void => {
    if (!editor) return;
    const { signal } = (running.current = new AbortController());
    setState({ kind: "running" });
    watch(real, settings, editor, signal, (compared, nth) => setState({ kind: "seen", compared, nth, more: true }))
      // If the user stopped the experiment, keep the last observation.
      .catch((error: unknown) =>
        setState((now) => (signal.aborted && now.kind === "seen" ? now : { kind: "failed", why: errorMessage(error) })),
      )
      .finally(() => {
        running.current = undefined;
        setState((now) => (now.kind === "seen" ? { ...now, more: false } : now));
      });
  };
  const busy = state.kind === "running" || (state.kind === "seen" && state.more);
  return (
    <>
      <div class="study-real">
        {state.kind === "absent" ? (
          <p class="hint">{state.why}</p>
        ) : (
          <>
            <Button variant="primary" disabled={state.kind === "asking" || busy} title={real.help} onClick={start}>
              {state.kind === "seen" ? real.repeatTitle : real.title}
            </Button>
            {busy && <Button onClick={stop}>Stop</Button>}
          </>
        )}
        {/* Screen readers announce only the first and last observation. */}
        <p
          role="status"
          aria-busy={state.kind === "seen" && state.more && state.nth > 1}
          class={state.kind === "seen" ? "seen" : "hint"}
        >
          {statusText(state, real)}
        </p>
      </div>
      {state.kind === "seen" ? (
        <div class="exhibits">
          {state.compared.exhibits.map((exhibit) => (
            <ExhibitPane key={exhibit.title} exhibit={exhibit} tints={tints} table={false} />
          ))}
        </div>
      ) : (
        children
      )}
    </>
  );
}

/** Takes one observation, or as many as `experiment.watch` specifies, and shows the comparison after each. */
async function watch(
  experiment: ProgramExperiment<StudySettings>,
  settings: StudySettings,
  editor: Editor,
  signal: AbortSignal,
  show: (compared: ProgramComparison, nth: number) => void,
): Promise<void> {
  const { times, every } = experiment.watch ?? { times: 1, every: 0 };
  const before: ProgramResults[keyof ProgramResults][] = [];
  while (!signal.aborted) {
    const observation = await editor("askReal", experiment.request(settings));
    show(experiment.compare(settings, observation, before), before.length + 1);
    before.push(observation);
    if (before.length === times) return;
    await pause(every, signal);
  }
}

/** Resolves after `seconds`, or as soon as the signal is aborted. */
const pause = (seconds: number, signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, 1000 * seconds);
    signal.addEventListener("abort", () => {
      clearTimeout(timer);
      resolve();
    });
  });

function statusText(state: State, { help, statusText: doing }: ProgramExperiment<StudySettings>): string {
  switch (state.kind) {
    case "seen":
      return state.compared.verdict;
    case "failed":
      return state.why;
    case "running":
      return doing;
    case "ready":
      return help;
    case "asking":
    case "absent":
      return "";
  }
}

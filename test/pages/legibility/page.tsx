// A page that draws any frame with the product's own components, in the pane that the product gives it.
import { type ComponentChildren, type JSX, options, render } from "preact";
import { getOrInsert } from "#base/maps";
import { keyedRandom, randomPurpose, uniformIndex } from "#simulator/kernel/random";
import { flightsAt } from "#simulator/lab-kit/moves/flights";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, advance, isAtRest, rewind, type Turn } from "#simulator/lab-kit/play/turn";
import { findLab } from "#simulations/index";
import { withSettingsOf } from "#reading/model/scene";
import type { ReadingPlace } from "#programs/webview/follow/cursor";
import { createStore } from "#programs/webview/platform/store";
import { guideLab } from "#programs/webview/player/code/cast-lab";
import { Player } from "#programs/webview/player/player.tsx";
import { openTurn } from "#programs/webview/player/state/opening";
import { withPlayback } from "#programs/webview/player/state/playback";
import { answerTo, sourcesOf } from "#programs/webview/session/guide-excerpt";
import { renderStage } from "#programs/webview/stage/stage-view.tsx";
import { noText } from "#programs/webview/stage/use-pacing";
import type { Frame, Story } from "./frames";
import { findFaults, type TextFault } from "./text-faults";

// Waiting for the browser's next frame would take most of the time, so effects and resizes do not.
options.requestAnimationFrame = queueMicrotask.bind(window);
const resizeListeners = new Set<() => void>();
Object.assign(window, {
  ResizeObserver: class {
    readonly #listener: () => void;
    constructor(listener: () => void) {
      this.#listener = listener;
    }
    observe = (): void => void resizeListeners.add(this.#listener);
    disconnect = (): void => void resizeListeners.delete(this.#listener);
  },
});

const root = document.querySelector("#page")!;
const BUSY = ".shows-waiting, [aria-busy=true], [data-playing], [data-moving]";
const PATIENCE_MS = 20_000;

async function settle(): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  for (let calm = 0; calm < 3; calm = root.querySelector(BUSY) ? 0 : calm + 1) {
    if (performance.now() > deadline) throw new Error(`The frame does not come to rest: ${root.textContent}`);
    await new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.addEventListener("message", resolve);
      port1.start();
      port2.postMessage(0);
    });
    for (const listener of resizeListeners) listener();
  }
}

const FREE_STEPS = 24;

/** Plays at random, with mostly requests, and returns the state with the most messages in flight. */
function busyTurn(start: Turn, seed: number): Turn {
  let turn = start;
  let busiest = start;
  const load = ({ run, cursor }: Turn): number => flightsAt(run, cursor).length;
  for (let step = 0; step < FREE_STEPS; step++) {
    const draw = (second: number): number => keyedRandom(seed, randomPurpose.pick, step, second);
    const wantsRequest = draw(0) < 0.75;
    const moves = allMoves(turn).filter(({ kind }) => (kind === "request") === wantsRequest);
    const move = step < 2 || isAtRest(turn) || draw(1) < 0.2 ? moves[uniformIndex(draw(2), moves.length)] : undefined;
    turn = move ? act(turn, move) : advance(turn);
    if (load(turn) >= load(busiest)) busiest = turn;
  }
  return rewind(turn, busiest.cursor);
}

const turns = new Map<string, Turn>();

function turnOf(frame: Frame & { readonly place: "player" }): Turn {
  const lab = guideLab(findLab(frame.lab)!, frame.casts);
  return getOrInsert(turns, frame.name, () =>
    "seed" in frame ? busyTurn(startTurn(lab), frame.seed) : demonstrate(startDemonstration(lab, frame.challenge)),
  );
}

/** Returns the answer to a Discussion point, since its length decides how high the picture is. */
function answerOf({ discussion }: Story, id: string): JSX.Element | undefined {
  const point = discussion?.points.find((each) => each.id === id);
  if (!discussion || !point) return undefined;
  const page = new DOMParser().parseFromString(discussion.html, "text/html");
  const question = { ...point, html: page.getElementById(id)!.innerHTML };
  return (
    <div>
      <div class="note-body path-voice discussion-view" dangerouslySetInnerHTML={{ __html: answerTo(question).html }} />
      {sourcesOf(question).length > 0 && (
        <details class="path-meta discussion-sources">
          <summary>Sources</summary>
        </details>
      )}
    </div>
  );
}

/** The pane of a remark or a question. `above` is the text above the picture, or a typical height for it. */
const Beside = (props: {
  readonly above: JSX.Element | number;
  readonly below: number;
  readonly children: ComponentChildren;
}) => (
  <section class="beside" style={{ "--ui-font": "var(--diagram-font)" }}>
    <header class="beside-heading" />
    {typeof props.above === "number" ? (
      <div class="beside-words" style={{ blockSize: props.above }} />
    ) : (
      <div class="beside-words">{props.above}</div>
    )}
    {props.children}
    <div style={{ flex: "none", blockSize: props.below }} />
  </section>
);

const panes = {
  guide: () => (
    <div class="article with-stage">
      <div class="page" />
      <div class="guide-stage" id="stage" />
    </div>
  ),
  discussion: (_: boolean, answer: JSX.Element | undefined) => (
    <Beside above={answer ?? 110} below={0}>
      <div class="beside-picture" id="stage" />
    </Beside>
  ),
  remark: (isSwitch: boolean) => (
    <Beside above={isSwitch ? 50 : 156} below={isSwitch ? 35 : 85}>
      <div class="beside-picture">
        <div class={isSwitch ? "rule-picture" : "remark-picture"} id="stage" />
      </div>
    </Beside>
  ),
};

const ignore = (): void => undefined;

async function show(frame: Frame, stories: readonly Story[]): Promise<void> {
  const old = root.querySelector("#stage");
  if (old) render(null, old);
  render(null, root);
  document.body.className = `vscode-light with-pane ${frame.place === "remark" ? "with-commentary" : ""}`;
  document.body.style.setProperty("--usual-pane-width", frame.place === "remark" ? "39%" : null);
  if (frame.place === "player") {
    const turn = turnOf(frame);
    const restored = withPlayback(openTurn(turn), { kind: "hold" });
    render(
      <aside class="session-pane">
        <section class="simulation-beside">
          <div class="simulation-body">
            <Player lab={turn.lab} target={{ lab: turn.lab.id }} restored={restored} isBesideText />
          </div>
        </section>
      </aside>,
      root,
    );
    return settle();
  }
  const { scenes, casts } = stories[frame.story]!;
  const own = scenes[frame.scene]!;
  const rule = own.switches[frame.rule ?? -1];
  const isChartSwitch = rule?.settings !== undefined;
  const scene = isChartSwitch && frame.side === "broken" ? withSettingsOf(own, rule) : own;
  const crossedOut = rule && !isChartSwitch ? { scene, rule } : undefined;
  const place = createStore<ReadingPlace, never>({ phrase: scene.phrases?.length ?? 0 }, (same) => same);
  render(panes[frame.place](crossedOut !== undefined, answerOf(stories[frame.story]!, own.id)), root);
  renderStage(root.querySelector("#stage")!, {
    scenes: frame.place === "guide" ? scenes : crossedOut ? [scene] : [],
    casts: casts[frame.scene]!,
    showing: {
      id: 0,
      scene,
      crossedOut,
      plays: false,
      isAsking: !rule && scene.prediction !== undefined,
      pacing: rule || frame.place === "discussion" ? undefined : { ...noText, place },
      explain: frame.place === "guide" ? ignore : undefined,
    },
    stills: { loaded: () => undefined, load: () => Promise.resolve({ absence: "" }) },
    pane: { offer: () => ignore, touch: ignore },
    failed: ignore,
    startOff: ignore,
    restore: ignore,
    won: ignore,
  });
  await settle();
  // Below a long answer, the reader scrolls to the picture.
  if (frame.place === "discussion") root.querySelector("#stage")!.scrollIntoView({ block: "nearest" });
  if (!crossedOut) return;
  root.querySelector<HTMLElement>(`.stage-sides > .${frame.side}`)?.click();
  // A run that has no other side plays from its start.
  for (const slider of root.querySelectorAll<HTMLInputElement>(".shows-run input[type=range]")) {
    slider.value = slider.max;
    slider.dispatchEvent(new Event("input"));
  }
  await settle();
}

export interface FramePage {
  stories: readonly Story[];
  show(frame: Frame): Promise<void>;
  /** Returns the faults of the frame on show, and the number of texts in it. */
  inspect(): { readonly faults: readonly TextFault[]; readonly textCount: number };
}

const framePage: FramePage = {
  stories: [],
  show: (frame) => show(frame, framePage.stories),
  inspect: () => findFaults(root),
};
Object.assign(window, { framePage });

// Connects the simulation to the PDF beside it. It follows the reading, but never replaces the reader's own turn.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { deepEqual } from "../../../kernel/canonical";
import type { ReadStep } from "../../../reading/path/path";
import type { LabTarget } from "../../../wire/run";
import { labTargetOf } from "../../platform/clicks";
import type { Playing } from "../../player/playing";
import { excerptHtml } from "../guide-excerpt";
import type { PaperProps } from "../step-props";
import { BesidePlayer } from "./beside-player";
import { sceneOfRule } from "./section-scene";

/** Returns a section's own run, followed by the scenarios that its note, and the guide's paragraphs on it, link to. */
function sectionRuns({ lab, number, html, passages = [] }: ReadStep): readonly LabTarget[] {
  const text = new DOMParser().parseFromString(
    [`<header>${html}</header>`, ...passages.map(excerptHtml)].join(""),
    "text/html",
  );
  const linked = [...text.querySelectorAll<HTMLElement>("a[data-lab][data-scenario]")]
    .filter((link) => link.closest("header") ?? link.closest("p, li")?.textContent.includes(`§${number}`))
    .flatMap((link) => labTargetOf(link) ?? [])
    .map(({ lab, scenario }) => ({ lab, scenario }));
  return [...(lab ? [lab] : []), ...linked];
}

export function PaperPlayer(props: PaperProps & { readonly playing: Playing }): JSX.Element {
  const { path, playing, step, progress, update, host } = props;
  const { state, actions } = props.paper;
  const { report } = state;
  const show = (next: Playing | undefined): void => actions.set({ playing: next, report: undefined });
  // A run that has finished, or was never started, gives way to that of the section which the reader has scrolled to.
  // Finishing a section also ends one that is still playing, and puts a crossed-out rule back.
  const finished = useRef(progress.done.length);
  useLayoutEffect(() => {
    const hasFinished = finished.current !== progress.done.length;
    finished.current = progress.done.length;
    const target = step.lab ?? playing.target;
    const isCrossedOut = playing.breaks !== undefined;
    const givesWay = hasFinished ? !report?.ownTurn : report?.isFree && report.isIdle && !isCrossedOut;
    if (givesWay && isCrossedOut) show(undefined);
    else if (givesWay && !deepEqual(target, playing.target)) show({ target, waits: true });
  }, [step.id, progress.done.length]);
  // The guide's pair gives way to the next section's picture, once the crossed-out sentence has left the screen.
  const firstStep = useRef(step.id);
  useLayoutEffect(() => {
    const rule = state.rules.find(({ id }) => id === playing.breaks);
    if (step.id === firstStep.current || !rule || playing.turn || !sceneOfRule(path.scenes, rule)) return;
    const lines = state.content?.passages.paper.lines ?? [];
    if (!props.paper.navigation.visibleLines().some((at) => lines[at] === rule.firstLine)) show(undefined);
  }, [step.id, state.extent]);
  return (
    <BesidePlayer
      {...{ path, playing, progress, update }}
      play={(next) =>
        (next.breaks ?? next.turn ?? playing.breaks) === undefined ? actions.play(next.target) : show(next)
      }
      report={(next) => actions.set({ report: next, ownTurn: next.ownTurn ?? props.paper.state.ownTurn })}
      ownTurn={state.ownTurn}
      section={step.id}
      runs={useMemo(() => sectionRuns(step), [step.id])}
      vocabulary={state.stated?.vocabulary}
      openLab={host.openLab}
      openPaper={actions.showCited}
      close={() => {
        actions.set({ playing: undefined });
        actions.focus();
      }}
      takesFocus
    />
  );
}

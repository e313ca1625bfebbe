// The lines that introduce a turn's picture: what the system is for, what a click does, and the paper's own settings.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { type Count, steppersOf } from "../../../lab-kit/play/steppers";
import { challengeOf } from "../../../lab-kit/play/turn";
import { applyVocabulary } from "../../../views/presenter";
import { gesturesOf } from "./touch";
import type { TurnControls } from "./use-turn";

function Stepper({ count, state: { setup }, dispatch }: TurnControls & { readonly count: Count }): JSX.Element {
  const { id, title, help, min, max, most } = count;
  const value = Number(setup.parameters[id]);
  const step = (by: number, isAtLimit: boolean): JSX.Element => (
    <button
      type="button"
      aria-label={`${title}: ${by > 0 ? "more" : "fewer"}`}
      aria-disabled={isAtLimit}
      onClick={() => isAtLimit || dispatch({ kind: "start over", changes: { parameters: { [id]: value + by } } })}
    >
      {by > 0 ? "+" : "−"}
    </button>
  );
  return (
    <span class="stepper" role="group" aria-label={title} title={help}>
      {title}
      <span>
        {step(-1, value <= min)}
        <output>{value}</output>
        {step(1, value >= Math.min(max, most?.(setup.parameters) ?? max))}
      </span>
    </span>
  );
}

type PageProps = TurnControls & { readonly isPage: boolean };

/** Only a page of its own introduces the system. If it has a column, the tools go there and the picture gains room. */
export function TurnBar({ hasColumn, ...props }: PageProps & { readonly hasColumn: boolean }): JSX.Element {
  const [purpose = ""] = props.state.lab.summary.split(/(?<=\.) (?=\p{Lu})/u);
  return (
    <div class="turn-bar">
      {props.isPage && <p class="turn-purpose">{applyVocabulary(purpose, props.context.presenter)}</p>}
      {!hasColumn && <TurnTools {...props} />}
    </div>
  );
}

/** Explains the gestures and, on a page of its own, offers the settings. */
export function TurnTools({ isPage, ...controls }: PageProps): JSX.Element {
  const { source, state } = controls;
  const { lab, setup } = state;
  const gestures = useMemo(() => gesturesOf(state.mode.turn, source), [setup, state.mode.turn.challenge]);
  const counts = isPage ? steppersOf(state.mode.turn) : [];
  const invitation = isPage && challengeOf(state.mode.turn)?.guards && (
    <span class="turn-advice">
      {" "}
      When a rule stops you, <b>switch it off</b>.
    </span>
  );
  const remark = isPage && lab.play.remark?.(setup);
  return (
    <>
      {gestures.length > 0 && (
        <p class="turn-gestures">
          <span class="for-pointer">Click</span>
          <span class="for-touch">Tap</span>
          {gestures.map(({ thing, verb }, at) => (
            <>
              {at > 0 && ","} {thing} to <b>{verb}</b> it
            </>
          ))}
          .{isPage && <span class="for-pointer turn-advice"> Point at one for more.</span>}
          <span class="for-touch"> Press and hold for more.</span>
          {invitation}
        </p>
      )}
      {gestures.length === 0 && invitation && <p class="turn-gestures">{invitation}</p>}
      {counts.length > 0 && (
        <div class="turn-settings">
          {counts.map((count) => (
            <Stepper key={count.id} {...controls} count={count} />
          ))}
          {remark && <b>{remark}</b>}
        </div>
      )}
    </>
  );
}

// Lets a picture offer its run to the pane that shows it.
//
// The offer is a link to the pictured moment, so the resulting run is saved, shared and restored like any other.
import { createContext } from "preact";
import { useContext, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { LabTarget } from "#programs/wire/run";

export interface Handover {
  readonly lab: string;
  /** Returns the run as it is pictured now. */
  readonly target: () => LabTarget;
  /** Whether the run has gone wrong without a rule, which leaves nothing to play on for. */
  readonly hasFailed?: boolean | undefined;
  /** Whether the reader controls the picture already, so that only a command takes it over. */
  readonly isInteractive?: boolean | undefined;
}

export interface HandoverPort {
  /** Returns the function that withdraws the offer. */
  readonly offer: (handover: Handover) => () => void;
  /** Hands a run over, because the reader has pressed a part of its picture. */
  readonly touch: (target: LabTarget) => void;
}

/** Undefined outside the pane. */
export const HandoverContext = createContext<HandoverPort | undefined>(undefined);

/** Receives the offer of a picture in an answer, because the pane's offer belongs to the picture that this covers. */
export function useHandoverPort(touch: HandoverPort["touch"]): HandoverPort & { readonly takeControls: () => void } {
  return useMemo(() => {
    let offered: Handover | undefined;
    const offer = (handover: Handover): (() => void) => {
      offered = handover;
      return () => void (offered = undefined);
    };
    return { offer, touch, takeControls: () => offered && touch(offered.target()) };
  }, []);
}

/** Offers a run for as long as the calling component is mounted. */
export function useHandover(handover: Handover | undefined): HandoverPort | undefined {
  const port = useContext(HandoverContext);
  const latest = useRef(handover);
  latest.current = handover;
  useLayoutEffect(
    () => handover && port?.offer({ ...handover, target: () => (latest.current ?? handover).target() }),
    [handover?.lab, handover?.hasFailed],
  );
  return handover && port;
}

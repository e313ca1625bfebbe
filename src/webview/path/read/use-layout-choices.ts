// The reader's choices of layout. Those made in a paper of their own apply to the next one too.
import { useState } from "preact/hooks";
import { type LayoutChoices, storedChoices } from "./read-layout";

export function useLayoutChoices(
  isRemembered: boolean,
): readonly [choices: LayoutChoices, choose: (change: LayoutChoices) => void] {
  const [choices, setChoices] = useState<LayoutChoices>(() => (isRemembered && storedChoices.get()) || {});
  const choose = (change: LayoutChoices): void => {
    setChoices((before) => ({ ...before, ...change }));
    if (!isRemembered) return;
    const next = { ...storedChoices.get(), ...change };
    // An outline that was opened in a narrow tab must not cover the next paper.
    storedChoices.set({ ...next, hasOutline: next.hasOutline === false ? false : undefined, isWide: undefined });
  };
  return [choices, choose];
}

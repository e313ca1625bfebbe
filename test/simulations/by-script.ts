// Runs a test's script strictly: throws if one of its steps matches no enabled action, because that is a bug in the
// test.
import { chooseByCue, chooseBySeed, type StepChooser, type ScriptCue } from "#simulator/kernel/step-choosers";

/** Takes one step per cue, then continues by seed. */
export function byScript<S, M, I>(cues: readonly ScriptCue<S, M, I>[]): StepChooser<S, M, I> {
  return (recording) => {
    const cue = cues[recording.length];
    if (!cue) return chooseBySeed(recording);
    const step = chooseByCue(recording, cue);
    if (!step) throw new Error(`Nothing that can happen fits cue ${recording.length + 1} of the script.`);
    return step;
  };
}

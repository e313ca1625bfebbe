// The sentence that says what a click does, until the user's first move.
import type { JSX } from "preact";
import type { gesturesOf } from "./touch";

export const GestureLine = ({ gestures }: { readonly gestures: ReturnType<typeof gesturesOf> }): JSX.Element => (
  <span class="turn-gestures">
    <span class="for-pointer">Click</span>
    <span class="for-touch">Tap</span>
    {gestures.map(({ thing, verb }, at) => (
      <>
        {at > 0 && ","} {thing} to <b>{verb}</b> it
      </>
    ))}
    .<span class="for-touch"> Press and hold for more.</span>
    <span class="visually-hidden"> Enter does the same as a click.</span>
  </span>
);

// Turns a clip into a link, for the simulator's own tab and for the brief.
import type { Clip } from "#simulator/lab-kit/story/clip";
import type { LabTarget } from "#programs/wire/run";
import { runForLink } from "../player/share/share";
import { stateInClip } from "../player/state/opening";

/** The link opens at the clip's last state. */
export const linkToClip = (clip: Clip): LabTarget => runForLink(stateInClip(clip, clip.to));

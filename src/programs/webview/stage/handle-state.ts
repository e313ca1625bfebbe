// Where the reader has left each scene's handles. A position outlives its view, so it survives flipping a switch.
import { type Handled, type Position, startingPosition } from "#simulator/lab-kit/handles/handle";
import { meetsRule } from "#simulator/lab-kit/handles/outcomes";
import type { Lab } from "#simulator/lab-kit/lab";
import { handlesOfScene, startsOff } from "#simulator/lab-kit/scenes/guide-runs";
import type { Scene, Switch } from "#reading/model/scene";

/** A position chosen by a drag or a switch. It overrules the text until the reader presses a phrase. */
export const placings = new WeakMap<Handled, Position>();

/** Returns those of a scene's switches that are off until they are flipped: in its run, or where its handles are. */
export function switchesOff(lab: Lab, scene: Scene, position?: Position): readonly Switch[] {
  const handled = handlesOfScene(lab, scene);
  const isUnmet = ({ lab: id, id: ruleId }: Switch): boolean => {
    const rule = id === lab.id ? lab.rules.find((each) => each.id === ruleId) : undefined;
    if (!handled || !rule) return false;
    return !meetsRule(handled, position ?? placings.get(handled) ?? startingPosition(handled), rule);
  };
  return scene.switches.filter((rule) => startsOff(lab, scene, rule) || isUnmet(rule));
}

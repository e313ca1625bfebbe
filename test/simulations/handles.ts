// The scenes with handles in the built-in guides, for their tests and their benchmark.
import { playGuide } from "#programs/cli/proofs/proof-of";
import { handlesOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { labOf } from "#reading/model/scene";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

export const handleScenes = shippedSeasons.flatMap(({ season }) =>
  season.sessions.flatMap((session) => {
    const guide = playGuide(session);
    return session.scenes.flatMap((scene) => {
      const lab = scene.handles && guide.lab(labOf(scene.cue));
      const handled = lab && lab.kind !== "study" ? handlesOfScene(lab, scene) : undefined;
      return handled ? [{ title: `${session.id}: ${scene.headline}`, scene, handled }] : [];
    });
  }),
);

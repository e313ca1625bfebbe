import { expect, it } from "vitest";
import { labs } from "../../../../src/labs";
import { openIdeaRun, secondsOf } from "../../../../src/webview/session/ideas/idea-run";
import { momentIndices } from "../../../../src/webview/player/state/moments";
import { shippedIdeas } from "./shipped-ideas";

const clips = shippedIdeas.ideas.flatMap(({ id, clip }) => (clip ? [[id, clip] as const] : []));

it.each(clips)("the clip of %s reaches its key step, and plays for at most a minute", (_, clip) => {
  const loaded = openIdeaRun(
    labs.find(({ id }) => id === clip.target.lab)!,
    clip,
  );
  if (clip.until !== undefined) expect(momentIndices(loaded.run).get(clip.until)).toBeGreaterThan(loaded.run.cursor);
  expect(secondsOf(loaded)).toBeGreaterThanOrEqual(10);
  expect(secondsOf(loaded)).toBeLessThanOrEqual(60);
});

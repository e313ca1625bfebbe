// The section that a step cites is a link if the paper can be opened, and plain text otherwise.
import { render } from "preact-render-to-string";
import { expect, test } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos } from "#simulations/index";
import { runIndexOf } from "#programs/webview/player/state/selectors";
import { headlineOf } from "#programs/webview/player/story/headline";
import { openTarget } from "#programs/webview/player/state/opening";
import { recordingOf } from "#programs/webview/player/state/player-state";
import { HeadlineCaption } from "#programs/webview/player/story/caption-view.tsx";

/** Renders the step at which B3 binds the president, and returns the markup of its citation. */
function said(section: string, openPaper: ((place: string) => void) | undefined): string | undefined {
  const state = openTarget(paxos as Lab, { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" });
  const { presenter } = state.lab;
  const headline = { ...headlineOf(state, presenter), section };
  const context = { presenter, tints: runIndexOf(recordingOf(state), presenter).tints };
  return /<(span|button)[^>]*\bplace\b[^]*?<\/\1>/.exec(
    render(<HeadlineCaption headline={headline} context={context} openPaper={openPaper} />),
  )?.[0];
}

test("renders the cited section as a labelled button when the paper can be opened", () => {
  expect(said("§2.3", () => {})).toBe(
    '<button type="button" class="link place" data-place="§2.3" aria-label="§2.3: open in the paper">§2.3</button>',
  );
});

test("renders the cited section as plain text if there is no paper or it is not a location in one", () => {
  expect(said("§2.3", undefined)).toBe('<span class="place">§2.3</span>');
  expect(said("entropy.go, § Push", () => {})).toBe('<span class="place">entropy.go, § Push</span>');
});

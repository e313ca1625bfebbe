// Says so if the attached PDF is another paper than the reading, and offers to keep, replace or open it.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import * as z from "zod/mini";
import { type OtherPaper, otherPaperIn } from "#reading/papers/identity/other-paper";
import { createStore, useStore } from "../../platform/store";
import { storedValue } from "../../platform/stored";
import { Button } from "../../ui/button";
import type { PaperProps } from "../step-props";
import { announceFailure } from "../../ui/status";
import { lacksTitle } from "#reading/papers/identity/lacks-title";
import type { PaperText } from "#reading/papers/text/paper-text";
import { isArticle } from "#reading/model/reading-kind";

export function useOtherPaper(props: PaperProps): OtherPaper | undefined {
  const { reading } = props;
  const { state } = props.paper;
  const isAccepted = useStore(accepted).includes(keyOf(props));
  const { foundTitle } = state;
  // A paper with details belongs to no session, so its title is whatever the reader calls it.
  const text = isAccepted || (state.details ?? state.chapter) ? undefined : state.content?.passages.paper;
  const original = state.savedArticle?.link;
  // An article's pages have titles of their own, which its plan names. A schedule often paraphrases a page's title.
  const isPage = ({ lines }: Pick<PaperText, "lines">): boolean =>
    isArticle(reading.kind)
      ? original !== undefined ||
        reading.steps.some(({ title, link }) => title && link && !lacksTitle({ lines }, title))
      : original !== undefined && URL.parse(original)?.host === URL.parse(reading.link ?? "")?.host;
  return useMemo(
    () => (text && !isPage(text) ? otherPaperIn(text, foundTitle, reading.title) : undefined),
    [text, foundTitle, reading.title],
  );
}

const stored = storedValue("accepted PDFs", z.array(z.string()));
const acceptedMax = 200;
/** The files that the reader has kept for a reading despite their titles. */
const accepted = createStore<readonly string[], string>(stored.get() ?? [], (keys, key) => [...keys, key]);
const keyOf = ({ paper, reading }: PaperProps): string => `${paper.state.content?.pdf.fingerprints[0]} ${reading.id}`;

function accept(props: PaperProps): void {
  stored.set([...(stored.get() ?? []), keyOf(props)].slice(-acceptedMax));
  accepted.dispatch(keyOf(props));
  props.paper.actions.focus();
}

export function OtherPaperNotice(props: PaperProps): JSX.Element | null {
  const { paper, reading, host } = props;
  const { editor } = host;
  const other = useOtherPaper(props);
  if (!other) return null;
  return (
    <div class="banner read-other-paper" role="status">
      <p>
        {other.title === ""
          ? `This may be a different paper: “${reading.title}” was not found on its first pages.`
          : `This looks like “${other.title}”, not “${reading.title}”.`}
      </p>
      <p class="flex-row">
        <Button onClick={() => accept(props)}>Use this PDF</Button>
        <Button onClick={paper.actions.chooseFile}>Choose another PDF…</Button>
        {editor && (
          <Button onClick={() => announceFailure(editor("openOnItsOwn", { reading: reading.id }))}>
            Open it as its own paper
          </Button>
        )}
      </p>
    </div>
  );
}

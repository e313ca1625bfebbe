// The explanation of one idea.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Idea } from "#reading/ideas/idea";
import type { IdeaCard } from "#reading/ideas/place-ideas";
import { ownWordsOn } from "#reading/search/defined-terms";
import { Icon } from "#simulator/views/icon.tsx";
import type { PaperController } from "../../pdf/paper-controller";
import { playingSeconds } from "../../player/clip/clip-playback";
import { Button } from "../../ui/button";
import { announce, announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import { OwnWords } from "../paper/own-words";
import { Poster, useClip } from "./clip";

interface Props {
  readonly card: IdeaCard;
  readonly paper: PaperController;
}

const withTerms = (text: string): readonly (string | JSX.Element)[] =>
  text.split(/\*([^*]+)\*/).map((part, at) => (at % 2 === 0 ? part : <em>{part}</em>));

export function IdeaCardBody({ card, paper }: Props): JSX.Element {
  const { idea } = card;
  const clip = useClip(idea.clip);
  const own = useLoaded(async () => paper.host.editor?.("ownReading", { titles: idea.papers })).value?.found;
  const text = paper.state.content?.passages.paper;
  const ownWords = useMemo(() => (text ? ownWordsOn(text, card) : []), [text, idea]);
  const more = paper.state.assumed?.more[idea.id];
  const isKnown = paper.state.knownIdeas.includes(idea.id);
  const toggleKnown = (): void => {
    paper.ideas.know(idea.id, !isKnown);
    if (isKnown) return;
    paper.ideas.open(undefined);
    paper.actions.focus();
    announce(`“${idea.title}” will not be marked in any paper.`, {
      name: "Undo",
      act: () => {
        paper.ideas.know(idea.id, false);
        // The message is no longer true, and may cover the word.
        announce("");
        paper.actions.focus();
      },
    });
  };
  return (
    <>
      <h2>{idea.title}</h2>
      {ownWords.length > 0 && (
        <p class="idea-quoted">
          <b>In this paper:</b>
          {ownWords.map((words) => (
            <>
              {" "}
              <OwnWords paper={paper} {...words} />
            </>
          ))}
        </p>
      )}
      <p class="idea-text">{withTerms(idea.text)}</p>
      {idea.usage !== undefined && <p class="idea-usage">{withTerms(idea.usage)}</p>}
      {idea.clip && (
        <div class="card idea-clip">
          <Poster clip={clip} />
          <Button class="idea-watch" onClick={() => paper.ideas.play(card)}>
            <Icon name="play" />
            {clip ? `Watch, ${playingSeconds(clip)} s` : "Watch"}
          </Button>
        </div>
      )}
      {own && (
        <div class="idea-own">
          <p class="path-meta">{own.isRead ? `You have read “${own.title}”` : `From your notes on “${own.title}”`}</p>
          {own.note !== undefined && <blockquote>{own.note}</blockquote>}
        </div>
      )}
      <p class="idea-actions">
        {more && (
          <Button
            variant="link"
            title={`Open the ${more.name} guide`}
            onClick={() =>
              announceFailure(paper.host.call("openSession", { session: more.session, anchor: more.anchor }))
            }
          >
            Read more
          </Button>
        )}
        <Button variant="link" class="idea-know" aria-pressed={isKnown} onClick={toggleKnown}>
          {isKnown && <Icon name="tick" />}I know this
        </Button>
      </p>
    </>
  );
}

/** Introduces a clip while it plays. */
export const ClipNote = ({ idea }: { readonly idea: Idea }): JSX.Element => (
  <div class="idea idea-playing">
    <p class="idea-text">{idea.clip?.notice}</p>
    <p class="path-meta">This shows the general idea, not this paper’s system.</p>
  </div>
);

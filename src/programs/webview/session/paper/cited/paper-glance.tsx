// A paper at a glance, derived without a model: its own claims, the ideas that it needs, and the cited papers that the
// reader knows or that have a guide.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { findClaims } from "#reading/ideas/claims";
import { keyIdeasOf } from "#reading/ideas/place-ideas";
import { guidesByReference } from "#reading/papers/references/cited-guides";
import { firstLook } from "#reading/papers/plans/first-look";
import type { PaperText } from "#reading/papers/text/paper-text";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import { CitedLink } from "#programs/webview/pdf/previews/cited-link.tsx";
import { Button } from "#programs/webview/ui/button.tsx";
import { announceFailure } from "#programs/webview/ui/status";
import { OwnWords } from "../own-words";
import { OwnReadingNotes, readingStatus } from "./own-reading";

interface Props {
  readonly paper: PaperController;
  readonly text: PaperText;
}

export const PaperGlance = (props: Props): JSX.Element => (
  <div class="paper-overview">
    <Claims {...props} />
    <KeyIdeas {...props} />
    <KnownPapers {...props} />
  </div>
);

function Claims({ paper, text }: Props): JSX.Element | false {
  const claims = findClaims(text);
  return (
    claims.length > 0 && (
      <section>
        <h3>What the authors claim</h3>
        <ul class="overview-claims">
          {claims.map((claim) => (
            <li>
              <OwnWords paper={paper} {...claim} />
            </li>
          ))}
        </ul>
      </section>
    )
  );
}

function KeyIdeas({ paper }: Props): JSX.Element | false {
  const { assumed, knownIdeas } = paper.state;
  const ideas = keyIdeasOf(assumed?.found.filter(({ idea }) => !knownIdeas.includes(idea.id)) ?? []);
  return (
    ideas.length > 0 && (
      <section>
        <h3>Ideas that you will need</h3>
        <ul>
          {ideas.map((each) => (
            <li key={each.idea.id}>
              <Button variant="link" class="overview-idea" onClick={() => paper.navigation.show({ idea: each })}>
                {each.idea.title}
              </Button>
              : {each.idea.summary}
            </li>
          ))}
        </ul>
      </section>
    )
  );
}

const papersMax = 4;

function KnownPapers({ paper, text }: Props): JSX.Element {
  const { assumed, citedReadings } = paper.state;
  const { references } = firstLook(text);
  const guides = useMemo(() => guidesByReference(references, assumed?.guided ?? []), [references, assumed]);
  const read = [...(citedReadings ?? [])].slice(0, papersMax);
  const unread = [...guides].flatMap(([work, guide]) => (citedReadings?.has(work) ? [] : [guide]));
  const openGuide = (session: string): void => announceFailure(paper.host.call("openSession", { session }));
  return (
    <>
      {read.length > 0 && (
        <section>
          <h3>Cited papers that you know</h3>
          <ul>
            {read.map(([work, reading]) => (
              <li key={work.key}>
                <cite>{work.title}</cite> <span class="path-meta">{readingStatus(reading)}.</span>{" "}
                <CitedLink work={work} host={paper.host} />
                <OwnReadingNotes reading={reading} />
              </li>
            ))}
          </ul>
        </section>
      )}
      {unread.length > 0 && (
        <section>
          <h3>Cited papers that have a guide</h3>
          <p class="overview-guides">
            {[...new Set(unread)].slice(0, papersMax).map(({ name, title, session }) => (
              <Button key={title} variant="link" title={title} onClick={() => openGuide(session)}>
                {name}
              </Button>
            ))}
          </p>
        </section>
      )}
    </>
  );
}

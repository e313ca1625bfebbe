// The terms, acronyms and works that the text in view uses, in the paper's own words.
import type { JSX } from "preact";
import { readBody } from "#reading/papers/structure/body";
import { authorAndYear } from "#reading/papers/references/cited-entry";
import type { CitedWork } from "#reading/papers/plans/first-look";
import type { InView } from "#reading/papers/references/beside";
import type { Mention } from "#reading/papers/references/mentions";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import { CitedLink } from "#programs/webview/pdf/previews/cited-link.tsx";
import { Button } from "#programs/webview/ui/button.tsx";
import { OwnWords } from "../own-words";
import { OwnReadingNotes } from "./own-reading";

interface Props {
  readonly paper: PaperController;
  readonly inView: InView;
}

export function CitedList({ paper, inView: { terms = [], acronyms, works } }: Props): JSX.Element {
  const text = paper.state.content?.passages.paper;
  const { citedReadings } = paper.state;
  const isRead = ({ target }: Mention<CitedWork>): number => Number(citedReadings?.has(target) === true);
  const readFirst = (one: Mention<CitedWork>, other: Mention<CitedWork>): number => isRead(other) - isRead(one);
  const goTo = (line: number): void => {
    paper.navigation.recordPosition();
    paper.navigation.scrollToLine(line, 0.3);
  };
  return (
    <ul class="cited-list" aria-label="Also cited here">
      {terms.map(({ term, text: sentence, line }) => (
        <li key={term} class="cited-term">
          <b>{term}</b> <OwnWords {...{ paper, line }} text={sentence} />
        </li>
      ))}
      {acronyms.map(({ target: { letters, expansion, line } }) => (
        <li key={letters} class="cited-term">
          <b>{letters}</b> {expansion}{" "}
          <Button variant="link" title={`Go to where ${letters} is introduced`} onClick={() => goTo(line)}>
            {(text && readBody(text).sectionAt(line)?.label) ?? "Show"}
          </Button>
        </li>
      ))}
      {works.toSorted(readFirst).map(({ target: work }) => (
        <li key={work.label} class="cited-work">
          <details name="cited-work">
            <summary>
              <span>{work.label}</span>
              <cite>{work.title}</cite>
              <span>{bylineOf(work)}</span>
            </summary>
            <p>
              {work.text} <CitedLink work={work} host={paper.host} />
            </p>
          </details>
          <OwnReadingNotes reading={citedReadings?.get(work)} />
        </li>
      ))}
    </ul>
  );
}

function bylineOf({ label, text, title }: CitedWork): string {
  const found = label.startsWith("[") ? authorAndYear(text.replace(/^\S+ /, "")) : undefined;
  return found && !title.includes(found.surname) ? `${found.surname} ${found.year}` : "";
}

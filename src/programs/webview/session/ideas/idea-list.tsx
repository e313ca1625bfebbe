// The outline's list of ideas: those that the paper keeps relying on, and then the others.
import type { JSX } from "preact";
import { formatCount } from "#base/text";
import type { FoundIdea } from "#reading/ideas/find-ideas";
import { primerOf } from "#reading/ideas/place-ideas";
import { Icon } from "#simulator/views/icon.tsx";
import type { PaperController } from "../../pdf/paper-controller";

interface Props {
  readonly paper: PaperController;
  readonly found: readonly FoundIdea[];
  readonly used: () => void;
}

export function IdeaList({ paper, found, used }: Props): JSX.Element {
  const { knownIdeas, openIdea } = paper.state;
  const open = (each: FoundIdea): void => {
    used();
    paper.navigation.show({ idea: each });
  };
  const primer = primerOf(found);
  const others = found.filter((each) => !primer.includes(each));
  const row = (each: FoundIdea): JSX.Element => {
    const { idea, mentions, firstUse } = each;
    const from = firstUse.section?.label ?? `page ${paper.state.names?.labelOf(firstUse.page) ?? firstUse.page}`;
    const isFirst = each === (primer[0] ?? others[0]);
    return (
      <li key={idea.id} class={idea.id === openIdea?.idea.id ? "current" : ""}>
        <button type="button" title={idea.summary} tabIndex={isFirst ? 0 : -1} onClick={() => open(each)}>
          <span>
            {idea.title}
            {knownIdeas.includes(idea.id) && (
              <span role="img" aria-label="known">
                <Icon name="tick" />
              </span>
            )}
          </span>
          {primer.includes(each) && <span class="idea-text">{idea.summary}</span>}
          <span class="path-meta">{`${formatCount(mentions.length, "mention")}, from ${from}`}</span>
        </button>
      </li>
    );
  };
  const list = (title: string, ideas: readonly FoundIdea[]): JSX.Element | false =>
    ideas.length > 0 && (
      <>
        <h2>{title}</h2>
        <ul class="read-cited read-ideas" aria-label={title}>
          {ideas.map(row)}
        </ul>
      </>
    );
  return (
    <>
      {list("Before you start", primer)}
      {list(primer.length > 0 ? "Also mentioned" : "Mentioned", others)}
      <p class="path-meta">Found by matching words, so some may be missing.</p>
    </>
  );
}

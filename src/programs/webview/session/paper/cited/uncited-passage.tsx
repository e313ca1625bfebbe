// What the pane has for a passage that cites no figure or statement: the paper at a glance beside its opening, and
// further on the idea that the passage uses.
import type { JSX } from "preact";
import type { IdeaCard } from "#reading/ideas/place-ideas";
import type { PaperController } from "#programs/webview/pdf/paper-controller.tsx";
import { Button } from "#programs/webview/ui/button.tsx";
import { IdeaCardBody } from "../../ideas/idea-card";
import { PaperGlance } from "./paper-glance";

interface Props {
  readonly paper: PaperController;
  readonly idea: IdeaCard | undefined;
  readonly isAtTop: boolean;
  /** Gives the paper the whole width. */
  readonly hide: () => void;
}

/** The pane does not close by itself, because the text would be laid out again while it is being read. */
export function UncitedPassage({ paper, idea, isAtTop, hide }: Props): JSX.Element | null {
  const text = paper.state.content?.passages.paper;
  if (!text) return null;
  if (idea && idea.at === idea.firstUse)
    return (
      <section key={idea.idea.id} class="idea cited-idea" aria-label={idea.idea.title}>
        <IdeaCardBody card={idea} paper={paper} />
      </section>
    );
  if (idea) return <IdeaLink {...{ paper, idea }} />;
  return (
    <>
      {isAtTop && <PaperGlance {...{ paper, text }} />}
      <Button variant="link" class="cited-widen" onClick={hide}>
        Give the text the whole width
      </Button>
    </>
  );
}

export const IdeaLink = ({ paper, idea }: Pick<Props, "paper"> & { readonly idea: IdeaCard }): JSX.Element => (
  <p class="cited-background path-meta">
    General background:{" "}
    <Button variant="link" class="overview-idea" onClick={() => paper.ideas.open(idea)}>
      {idea.idea.title}
    </Button>
  </p>
);

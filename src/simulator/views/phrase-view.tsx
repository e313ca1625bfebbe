// Renders a phrase (a sentence with marked parts) inline. Hovering over a node, a value or a rule in it also highlights
// the same item in other views.
import type { JSX } from "preact";
import { upperFirst } from "#base/text";
import type { PhraseFragment, Phrase } from "#simulator/kernel/phrase";
import { TintSwatch } from "./tint-swatch";
import { beginsSentence, applyVocabulary, type Presenter, ruleName } from "./presenter";
import type { InteractionHandlers, Highlights, SelectionTarget } from "./selection";
import type { Palette } from "./tint";

export interface RenderContext {
  readonly presenter: Presenter;
  readonly tints: Palette;
  readonly highlights?: Highlights | undefined;
  readonly gestures?: InteractionHandlers | undefined;
  /** Opens a rule; `link` is the clicked element. Leave undefined to render rules as plain mentions. */
  readonly openRule?: ((rule: string, link: Element) => void) | undefined;
}

export const PhraseView = ({
  phrase,
  context,
}: {
  readonly phrase: Phrase;
  readonly context: RenderContext;
}): JSX.Element => (
  <>
    {phrase.map((part, at) => (
      <FragmentView part={part} first={beginsSentence(phrase, at)} context={context} />
    ))}
  </>
);

function FragmentView({
  part,
  first,
  context,
}: {
  readonly part: PhraseFragment;
  readonly first: boolean;
  readonly context: RenderContext;
}): JSX.Element {
  switch (part.kind) {
    case "text":
      return <>{applyVocabulary(part.text, context.presenter)}</>;
    case "term":
      return <span class="term">{context.presenter.word(part.term)}</span>;
    case "node":
      return (
        <Mention
          class="node-name"
          subject={{ kind: "node", node: part.node }}
          isHighlighted={context.highlights?.nodes.has(part.node)}
          context={context}
        >
          {context.presenter.word(part.node)}
        </Mention>
      );
    case "rule":
      return (
        <Mention
          class="rule-name"
          subject={{ kind: "rule", rule: part.rule }}
          isHighlighted={context.highlights?.rule === part.rule}
          context={context}
          title={context.presenter.rule(part.rule)}
          open={context.openRule && ((link) => context.openRule?.(part.rule, link))}
        >
          {first ? upperFirst(ruleName(part.rule, context.presenter)) : ruleName(part.rule, context.presenter)}
        </Mention>
      );
    case "value": {
      const text = applyVocabulary(part.text, context.presenter);
      if (part.tint === undefined) return <span class="value">{text}</span>;
      const tint = context.tints.of(part.tint);
      return (
        <Mention
          class={`value ${tint.className}`}
          subject={{ kind: "tint", tint: part.tint }}
          isHighlighted={context.highlights?.tint === part.tint}
          context={context}
        >
          <TintSwatch tint={tint} />
          {text}
        </Mention>
      );
    }
  }
}

interface MentionProps {
  readonly class: string;
  readonly subject: SelectionTarget;
  readonly isHighlighted: boolean | undefined;
  readonly context: RenderContext;
  readonly title?: string;
  readonly open?: ((link: Element) => void) | undefined;
  readonly children: JSX.Element | string | readonly (JSX.Element | string)[];
}

function Mention({
  class: name,
  subject,
  isHighlighted,
  context: { gestures },
  title,
  open,
  children,
}: MentionProps): JSX.Element {
  const shared = {
    class: isHighlighted ? `${name} lit` : name,
    "data-mention": true,
    ...(title === undefined ? {} : { title }),
    ...(gestures?.hover
      ? { onMouseEnter: () => gestures.hover?.(subject), onMouseLeave: () => gestures.hover?.(undefined) }
      : {}),
  };
  if (!open) return <span {...shared}>{children}</span>;
  // Use a link, because a button cannot wrap with the surrounding sentence.
  return (
    <a
      {...shared}
      href="#rules"
      onClick={(event) => {
        event.preventDefault();
        open(event.currentTarget);
      }}
    >
      {children}
    </a>
  );
}

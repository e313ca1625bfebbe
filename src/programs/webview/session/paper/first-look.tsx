// The outline's first look at a paper without a guide, in its own words, and the guided papers that it cites.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { formatCount } from "#base/text";
import { shortAuthors } from "#reading/model/citation";
import { guidesByReference } from "#reading/papers/references/cited-guides";
import { firstLook } from "#reading/papers/plans/first-look";
import { Button } from "../../ui/button";
import type { PaperProps } from "../step-props";
import { announceFailure } from "../../ui/status";

export function FirstLook({ used, ...props }: PaperProps & { readonly used: () => void }): JSX.Element {
  const { reading, paper, host } = props;
  const { content, pages, guide, assumed, details } = paper.state;
  const { call } = host;
  const openGuide = (session: string): void => announceFailure(call("openSession", { session }));
  const look = content && firstLook(content.passages.paper);
  const cited = useMemo(
    () => [...new Set(guidesByReference(look?.references ?? [], assumed?.guided ?? []).values())],
    [look, assumed],
  );
  const { abstract = "", contributions, conclusion } = look ?? {};
  const facts = [shortAuthors(reading.authors), details?.venue ?? reading.year, formatCount(pages, "page")];
  const withSectionLinks = (text: string): readonly (string | JSX.Element)[] =>
    text.split(/((?:§ ?|Section )\d+(?:\.\d+)*)/).map((label, at) => {
      const open = (): void => {
        paper.navigation.show({ place: label.replace(/\D+/, "§") });
        used();
      };
      return at % 2 === 0 ? (
        label
      ) : (
        <Button variant="link" onClick={open}>
          {label}
        </Button>
      );
    });
  return (
    <div class="first-look" tabIndex={0}>
      <h2>{reading.title}</h2>
      <p class="path-meta">{facts.filter(Boolean).join(" · ")}</p>
      {guide && (
        <Button variant="link" title={guide.note} onClick={() => openGuide(guide.session)}>
          Open the guide to this paper
        </Button>
      )}
      {contributions && <h3>What the authors say they contribute</h3>}
      {contributions?.items.map((item) => (
        <p class="first-look-text">{withSectionLinks(item)}</p>
      ))}
      {(abstract || conclusion) && <h3>{abstract ? "Abstract" : "What the authors conclude"}</h3>}
      {(abstract || conclusion?.text)?.split("\n").map((paragraph) => (
        <p class="first-look-text">{paragraph}</p>
      ))}
      {look && !abstract && !contributions && !conclusion && <p class="path-meta">No abstract was recognised.</p>}
      {cited.length > 0 && <h3>Cites these papers, which have guides</h3>}
      {cited.map(({ name, title, session }) => (
        <Button key={title} variant="link" title={title} onClick={() => openGuide(session)}>
          {name}
        </Button>
      ))}
    </div>
  );
}

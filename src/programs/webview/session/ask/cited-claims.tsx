// Makes the claims in a remark or a brief into links to their evidence in the reader's PDF.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Evidence, findEvidence } from "#reading/ask/evidence";
import type { PageLabels } from "#reading/papers/structure/page-labels";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import { EvidenceCard } from "./evidence-views";

/** Both fields are absent until the PDF has been read. */
interface PaperText {
  readonly content?: { readonly passages: PassageFinder } | undefined;
  readonly names?: PageLabels | undefined;
}

interface Props {
  readonly paper: { readonly state: PaperText };
  readonly follow: (evidence: Evidence) => void;
  /** Rendered remarks, whose claims are `.evidence` elements. */
  readonly children: ComponentChildren;
}

const claimSelector = ".evidence[data-words]";

export function CitedClaims({ paper, follow, children }: Props): JSX.Element {
  const root = useRef<HTMLDivElement>(null);
  const [pointed, point] = useState<HTMLElement>();
  const { content, names } = paper.state;
  const evidenceOf = (claim: HTMLElement | undefined): Evidence | undefined => {
    const { words, page } = claim?.dataset ?? {};
    if (!content || words === undefined) return undefined;
    const near = content.passages.paper.pages.find((_, at) => names?.labelOf(at + 1) === page);
    return findEvidence(words, content.passages, near ?? 0);
  };
  const pageOf = ({ page }: Evidence): string => names?.labelOf(page) ?? String(page);
  useLayoutEffect(() => {
    const element = root.current;
    // The file may have been written on another edition, or corrected by hand, so the words are looked up again.
    const check = (): void => {
      for (const claim of element?.querySelectorAll<HTMLElement>(claimSelector) ?? []) {
        const evidence = evidenceOf(claim);
        claim.classList.toggle("not-found", content !== undefined && !evidence);
        if (!evidence) continue;
        claim.dataset["page"] = pageOf(evidence);
        Object.assign(claim, { tabIndex: 0, role: "link", ariaDescription: `The paper says: ${evidence.sentence}` });
      }
    };
    check();
    const changes = new MutationObserver(check);
    if (element) changes.observe(element, { childList: true, subtree: true });
    return () => changes.disconnect();
  }, [content, names]);
  const claimAt = ({ target }: Event): HTMLElement | undefined =>
    (target instanceof Element && target.closest<HTMLElement>(claimSelector)) || undefined;
  const press = (event: Event): void => {
    const evidence = evidenceOf(claimAt(event));
    point(undefined);
    if (evidence) follow(evidence);
  };
  const shown = pointed?.isConnected ? evidenceOf(pointed) : undefined;
  return (
    <div
      class="cited-claims"
      ref={root}
      onClick={press}
      onKeyDown={(event) => event.key === "Enter" && press(event)}
      onPointerOver={(event) => event.pointerType === "mouse" && point(claimAt(event))}
      onPointerLeave={() => point(undefined)}
      onFocusIn={(event) => claimAt(event)?.matches(":focus-visible") && point(claimAt(event))}
      onFocusOut={() => point(undefined)}
    >
      {children}
      {pointed && shown && (
        <EvidenceCard
          anchor={pointed}
          sentence={shown.sentence}
          page={`p. ${pageOf(shown)}`}
          dismiss={() => point(undefined)}
        />
      )}
    </div>
  );
}

// A button on each of an article's listings that is too wide for the column. It shows the code as real text.
import type { JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { articlePage } from "#reading/papers/layout/article-page";
import { textWithListings } from "#reading/articles/listing-text";
import { crampedListings, type Listing } from "#reading/articles/listings";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import { Button } from "../../ui/button";
import { ColouredCode } from "../../ui/code/coloured-code";
import { copyText } from "../../ui/status";
import { useImport } from "../../ui/use-loaded";
import type { PageMap } from "../page-map";
import { EnlargeButton } from "./enlarge-buttons";

interface Props {
  readonly passages: PassageFinder;
  readonly map: PageMap;
  readonly currentPage: number;
}

/** The right edge of the text, in PDF units. */
const right = (articlePage.margins.side + articlePage.textWidth) / 2;
/** An article's pages may be short, so several are in view. */
const pagesNear = 3;

export function ListingButtons({ passages, map, currentPage }: Props): JSX.Element {
  const listings = useMemo(() => crampedListings(passages.paper), [passages]);
  return (
    <>
      {listings
        .filter(({ firstLine }) => Math.abs(firstLine.page - currentPage) <= pagesNear)
        .map((listing) => {
          const { page, top, text } = listing.firstLine;
          return (
            <EnlargeButton
              key={listing.span.start}
              kind="listing"
              name={`the listing that starts with ${text}`}
              corner={map.rectangle(page, { left: right, right, top, bottom: top })}
            >
              {() => <WholeListing {...{ passages, listing }} />}
            </EnlargeButton>
          );
        })}
    </>
  );
}

function WholeListing({ passages, listing }: Pick<Props, "passages"> & { readonly listing: Listing }): JSX.Element {
  const code = useMemo(() => textWithListings(passages, listing.span) ?? "", [passages, listing]);
  const { value: highlighter } = useImport(() => import("../../ui/code/highlighter"));
  const text = useRef<HTMLPreElement>(null);
  // The popover is shown only after this has been rendered.
  useEffect(() => text.current?.focus({ preventScroll: true }), []);
  return (
    <>
      <pre ref={text} role="group" aria-label="Listing" tabIndex={0}>
        <ColouredCode {...{ highlighter, code }} language={listing.language} />
      </pre>
      <Button variant="link" onClick={() => copyText(code)}>
        Copy
      </Button>
    </>
  );
}

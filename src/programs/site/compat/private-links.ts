// Finds the links among a season's files that name a private heading, or quote a private passage.
import { findFrontMatter, withoutFrontMatter } from "#reading/markdown/front-matter";
import type { MarkRules } from "./marked-lines";
import { headingKeys, labelRepeats, linkedPlaces, unpublishedAnchorTest, withoutPlaces } from "./heading-links";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { markdownTextsOf, withoutPrivateParts } from "./private-fields";
import { isPrivateFile } from "./private-files";
import { withheldTest } from "#reading/publishing/withheld-passages";

/** A reading may be private by its fields, without a tag. */
const mayBeMarked = (text: string): boolean =>
  hasPrivateTag(text) || isPrivateFile(text) || /private/i.test(findFrontMatter(text)?.yaml ?? "");

/** Returns the keys of the anchors that none of `texts` publishes, and of the withheld headings that labels repeat. */
export function privateLinkKeys(texts: readonly string[], points: NonNullable<MarkRules["points"]>): readonly string[] {
  const places =
    points.length > 0 || texts.some(mayBeMarked) ? texts.flatMap(markdownTextsOf).flatMap(linkedPlaces) : [];
  if (places.length === 0) return [];
  const published = texts.map((text) => withoutPrivateParts(text, { points }));
  const keysIn = (some: readonly string[]): ReadonlySet<string> =>
    new Set(some.flatMap((text) => headingKeys(withoutFrontMatter(text))));
  const shown = keysIn(published);
  const hidden = [...keysIn(texts)].filter((key) => !shown.has(key));
  const isWithheld = withheldTest(texts.join("\n"), published.map(withoutPlaces).join("\n"));
  const isUnpublished = unpublishedAnchorTest(published);
  return [
    ...places.flatMap((place) =>
      (place.kind === "passage" ? isWithheld(place.key) : hidden.includes(place.key) || isUnpublished(place))
        ? place.key
        : [],
    ),
    ...hidden.filter((key) => places.some(({ label }) => labelRepeats(label, key))),
  ];
}

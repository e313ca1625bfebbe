// Finds an annotated area or page in a PDF that may be another version of its paper. An area counts as kept only where
// the page shows the picture that was saved with its note.
import type { Citation } from "#reading/model/note";
import { estimateOffset, isSamePicture, type Pixels } from "#reading/papers/layout/compare-pictures";
import type { PdfBox } from "#reading/model/pdf-box";
import { findLandmark, shiftBox } from "#reading/papers/quotations/landmarks";
import type { PaperLine } from "#reading/papers/text/lines";

/** Without an area, it is the whole page. */
interface Place {
  readonly page: number;
  readonly area: PdfBox | undefined;
}

/** A `changed` place is a guess. A `lost` one is where the note was made. */
interface FollowedArea extends Place {
  readonly kind: "kept" | "changed" | "lost";
}

interface Pictures {
  /** Undefined if the note's picture is missing, or was never stored. */
  readonly saved: Pixels | undefined;
  /** Renders an area as a note's picture is rendered. */
  readonly draw: (page: number, area: PdfBox) => Promise<Pixels>;
}

/** `page` is the 1-based page that the citation names; undefined if this PDF has none of that name. */
export async function followArea(
  lines: readonly PaperLine[],
  { area, landmark, version }: Pick<Citation, "area" | "landmark" | "version">,
  page: number | undefined,
  { saved, draw }: Pictures,
): Promise<FollowedArea> {
  const former = { page: page ?? 1, area };
  // A note that records neither its PDF nor a picture gives nothing to compare.
  if (version === undefined && !saved) return { kind: "kept", ...former };
  const sightings = landmark ? findLandmark(lines, landmark) : [];
  if (!area) {
    const isUnmoved = sightings.some((each) => each.page === page && Math.hypot(each.right, each.up) < 1);
    return { kind: isUnmoved ? "kept" : "changed", page: sightings[0]?.page ?? former.page, area };
  }
  const guesses = sightings.map((each) => ({ page: each.page, area: shiftBox(area, each) }));
  for (const guess of page === undefined ? guesses : [...guesses, { page, area }]) {
    const found = saved && (await findPicture(saved, guess.area, (box) => draw(guess.page, box)));
    if (found) return { kind: "kept", page: guess.page, area: found };
  }
  const float = sightings[0]?.float;
  if (float) return { kind: "changed", page: float.line.page, area: float.box };
  // A note that does not record its PDF may be on this very file, whose fonts another computer drew differently.
  return { kind: version === undefined ? "changed" : "lost", ...former };
}

/** Looks at a box and near it, because a figure shifts against a caption that has been edited. */
async function findPicture(
  saved: Pixels,
  box: PdfBox,
  draw: (box: PdfBox) => Promise<Pixels>,
): Promise<PdfBox | undefined> {
  const drawn = await draw(box);
  if (isSamePicture(saved, drawn)) return box;
  const { x, y } = estimateOffset(saved, drawn);
  const scale = drawn.width / (box.right - box.left);
  const shifted = shiftBox(box, { right: x / scale, up: -y / scale });
  return isSamePicture(saved, await draw(shifted)) ? shifted : undefined;
}

// Presents the figures of shared papers to an assistant. They were drawn when the paper was shared.
import { canonicalFloatName } from "#reading/papers/references/reference";
import type { SharedPaper } from "#programs/wire/shared-paper";

const textOnly =
  "Only this paper's text is shared. To include its figures, the user must share it again in the editor, with “Annotate with Your Assistant”.";

/** Says which images there are, or why there are none. */
export function describeFigures({ figures }: SharedPaper): string {
  if (!figures) return textOnly;
  const names = figures.map(({ name }) => name).join(", ");
  return names === "" ? "No figures were recognised in this paper." : `To see one of these, pass figure: ${names}.`;
}

/** `wanted` is a name such as "Table 2" or "Fig. 3", or a figure's number. */
export function readFigure(shared: SharedPaper, wanted: string) {
  const name = canonicalFloatName(wanted) ?? canonicalFloatName(`Figure ${wanted}`);
  const figure = shared.figures?.find((each) => each.name === name);
  if (!figure) throw new Error(`There is no image of "${wanted}". ${describeFigures(shared)}`);
  return {
    text: `${figure.name} follows. Its edges are estimated, so it may lack a part or include a neighbour.`,
    images: [Buffer.from(figure.png, "base64")],
  };
}

// Puts a request through the gate, just before it is sent to a model or shown for copying.
import { passesGate } from "../publishing/gate";

/** Matches whole parts of a request. `tagged` escapes a part's text, so the text cannot close the part early. */
export const partsNamed = (tags: string): RegExp => new RegExp(String.raw`^<(${tags})>\n[^]*?\n</\1>$`, "gm");

/** The paper, the guides and the simulations may print anything, so the gate reads only the rest. */
export const isPublicRequest = ({ messages }: { readonly messages: readonly { readonly text: string }[] }): boolean =>
  passesGate(
    messages
      .map(({ text }) => text)
      .join("\n\n")
      .replace(partsNamed("paper|menu|related|passage|simulations?|simulator|run"), ""),
  );

// The notice on a guide whose front matter says `drafted: assistant`.
import type { Session } from "./session";

export const draftedLabel = "Drafted by an assistant";
export const draftedCaveat = "Nobody has marked it as reviewed, so check what it says against the paper.";

export interface Drafted {
  /** Set if an assistant wrote this, and it has not been marked as reviewed. */
  readonly isDrafted?: true;
}

/** Returns the flag for a part of `author`. A page may combine the parts of a draft with those of other guides. */
export const draftedFlag = (author: Pick<Session, "drafted">): Drafted => (author.drafted ? { isDrafted: true } : {});

export const draftedNotice = `<p class="draft-mark"><strong>${draftedLabel}.</strong> ${draftedCaveat}</p>`;

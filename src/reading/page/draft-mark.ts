// The notice on a guide whose front matter says `drafted: assistant`.
export const draftLabel = "Drafted by an assistant";
export const draftCaveat = "Nobody has marked it as reviewed, so check what it says against the paper.";

export const draftMark = `<p class="draft-mark"><strong>${draftLabel}.</strong> ${draftCaveat}</p>`;

// The largest input that is imported. A group that has met weekly for ten years has about 500 sessions.

export const bytesMax = 2_000_000;
export const sessionsMax = 2000;
/** A calendar's series without an end yields this many meetings after the last one that was changed. */
export const endlessSeriesMax = 52;
export const seriesMax = 520;
/** Applies to spreadsheets, in which longer cells hold an article's full text or its references. */
export const cellLengthMax = 5000;

export const fileTooLarge = `The file is larger than the limit of ${bytesMax / 1e6} MB. Import only the part with the schedule.`;
export const tooManySessions = `The file has more than ${sessionsMax.toLocaleString("en")} sessions or entries, which is the limit. Import one season at a time.`;
export const cellTooLong = `A cell has more than ${cellLengthMax.toLocaleString("en")} characters, which is the limit. Delete columns such as abstracts and references, or export the list as BibTeX or RIS.`;

/** Abandons an import as soon as it passes a limit. `readGroupPage` reports the message as the cause. */
export class LimitError extends Error {}

// Recognises the headings under which people keep minutes.

const dateWord = String.raw`(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun)(?:[a-z]*(?:ary|ber|day)|ch|il|e|y|ust|t|s|rs)?\b`;
const date = String.raw`(?:${dateWord}|\d+[-/.]\d+(?:[-/.]\d+)?)[\d\W]*`;
/** "Raft in ten minutes" and "Minutes matter" are not minutes. */
const before = String.raw`^\W*(?:\d+[.)]\W*)?|[:(–—-]\W*|\b(?:meeting|draft|our|the|group|session \d+|week['’]s|${date})\s+`;
const after = String.raw`[*_]*(?:\s*$|\s*[^\p{L}\s*_]|\s+(?:(?:of|from|for|on|and(?! (?:hours|seconds|days))|by|taken)\b|${dateWord}))`;
const minutesTitle = new RegExp(`(?:${before})_*minutes${after}`, "iu");

/** Generous, because it decides what is withheld. */
export const isMinutesTitle = (title: string): boolean => /minutes/i.test(title) && minutesTitle.test(title);

// Recognises the headings under which people keep minutes.
import { hasPrivateTag } from "./privacy";

const dateWord = String.raw`(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun)(?:[a-z]*(?:ary|ber|day)|ch|il|e|y|ust|t|s|rs)?\b`;
const date = String.raw`(?:${dateWord}|\d+[-/.]\d+(?:[-/.]\d+)?)[\d\W]*`;
/** "Raft in ten minutes" and "Minutes matter" are not minutes. */
const before = String.raw`^\W*(?:\d+[.)]\W*)?|[:(–—-]\W*|\b(?:meeting|draft|our|the|group|session \d+|week['’]s|${date})\s+`;
const after = String.raw`[*_]*(?:\s*$|\s*[^\p{L}\s*_]|\s+(?:(?:of|from|for|on|and(?! (?:hours|seconds|days))|by|taken)\b|${dateWord}))`;
const minutesTitle = new RegExp(`(?:${before})_*minutes${after}`, "iu");

/** Generous, because a miss would publish the minutes. */
export const isMinutesTitle = (title: string): boolean => /minutes/i.test(title) && minutesTitle.test(title);

const occasion = String.raw`(?:(?:of|from|for|on)\s+(?:the\s+|our\s+)?)?(?:meeting|session|\d|${dateWord})`;
const ownTitle = new RegExp(
  String.raw`^[^\p{L}\p{N}]*(?:(?:meeting|draft|our|the|session \d+)\s+)?minutes[*_]*(?:\P{L}*$|\s*[:(]|\s+[–—-]\s|\s+${occasion})`,
  "iu",
);

/** Strict, because it decides where minutes are written: not under "Failover: minutes, not hours". */
export const opensMinutes = (title: string): boolean =>
  isMinutesTitle(title) && ownTitle.test(title) && !hasPrivateTag(title);

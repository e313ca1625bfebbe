// What Enter does with the text in the bottom line. The text is a draft until then, so a crash does not lose it.
import { withPoint } from "#reading/meeting/arrangement";
import { citingDetour, detourTo } from "#reading/meeting/detour";
import { recapStop, type Stop } from "#reading/meeting/running-order";
import { parseLine, splitLastMinute, withMinute } from "#reading/meeting/typed-line";
import { mayBeMinutes } from "#reading/minutes/minutes";
import { pointStopId } from "#reading/path/talk";
import type { DraftOf } from "#programs/wire/drafts/draft";
import { announce } from "../ui/status";
import type { Meeting } from "./use-meeting";

/** Stored drafts are found by this type and key, so neither may change. */
const emptyLine: DraftOf<"question"> = { type: "question", key: "agenda", text: "", by: "" };

export const savedAsNote = "That looked private, so it is in your notes instead of the minutes.";

export function bottomLineOf(meeting: Meeting) {
  const { drafts, minutes, stop, isOverview } = meeting;
  const draft = drafts.get("question", emptyLine.key) ?? emptyLine;
  const isCounting = stop.question?.hands !== undefined && !isOverview && !meeting.view.isRevealed;
  const filedUnder = isOverview ? recapStop : stop;
  const isNoting = draft.audience === "personal";
  const minute = citingDetour(draft.text, isOverview ? undefined : meeting.progress.detour);
  const extended = withMinute(minutes.entry(filedUnder.id).text, minute);
  const isNote = isNoting || (draft.text.trim() !== "" && ![draft.text, extended].every(mayBeMinutes));
  const parsed = parseLine(draft.text, isCounting, meeting.members);
  // Nothing has been discussed yet, so whatever is not a command or a named member's question is for the talk.
  const isPoint =
    meeting.isPreparing && isOverview && (parsed.kind === "minutes" || (parsed.kind === "question" && !parsed.by));
  const typed = isNote ? ({ kind: "note" } as const) : isPoint ? ({ kind: "point" } as const) : parsed;
  const clear = (): void => drafts.discard(emptyLine);
  const setText = (text: string): void => {
    const current = drafts.get("question", emptyLine.key) ?? emptyLine;
    if (text === "" && current.audience !== "personal") clear();
    else void drafts.put({ ...current, text });
  };
  const startNote = (): void => void drafts.put({ ...draft, audience: "personal" });
  const addToNotes = (): void => {
    if (draft.text.trim() === "") return;
    minutes.addNote(draft.text, filedUnder);
    announce(isNoting ? "Saved in your notes." : savedAsNote);
  };
  const addToMinutes = (): void => meeting.edit(filedUnder, { text: extended });
  const addPoint = (): void => {
    const text = draft.text.trim();
    const id = pointStopId(text, Date.now());
    meeting.changeTalk((talk) => withPoint(talk, meeting.stops, id, text));
    meeting.select({ id });
  };
  const ask = (text: string, by: string): void => {
    const id = meeting.ask({ text, by: by || (draft.by ?? "") }, isOverview ? undefined : stop.id);
    if (isOverview) meeting.select({ id });
    else meeting.openFromFloor(id);
  };
  /** There is no `act` if Enter can do nothing, and the hint then says why. */
  const enter = (): { readonly hint: string; readonly act?: () => void } => {
    switch (typed.kind) {
      case "empty":
        return isOverview ? { hint: "", act: () => meeting.open(stop.id) } : { hint: "" };
      case "note":
        return { hint: draft.text === "" ? "back to the minutes" : "add to my notes", act: addToNotes };
      case "point":
        return { hint: "add to my talk (Shift+Enter for another line)", act: addPoint };
      case "minutes":
        return { hint: "add to the minutes", act: addToMinutes };
      case "count":
        return { hint: "count the hands", act: () => meeting.set({ hands: typed.hands }) };
      case "question":
        return { hint: typed.by ? `${typed.by} asks the room` : "ask the room", act: () => ask(typed.text, typed.by) };
      case "jump":
      case "find": {
        const { hint, detour } = detourTo(meeting.source, typed, meeting.progress.detour);
        return detour ? { hint, act: () => meeting.open(stop.id, { detour }) } : { hint };
      }
    }
  };
  const previous = isOverview ? undefined : meeting.stops[meeting.at - 1];
  const { rest, last } = splitLastMinute(minutes.entry(stop.id).text);
  const moveLastBack = (to: Stop): void => {
    meeting.edit(to, { text: [minutes.entry(to.id).text.trimEnd(), last].filter(Boolean).join("\n") });
    meeting.edit(stop, { text: rest });
    announce(`Moved the last line to the previous stop: ${to.label}.`);
  };
  const isOneItem = last !== "" && !/\n\S/.test(last);
  const moveBack = previous && isOneItem ? () => moveLastBack(previous) : undefined;
  const edits = { addToMinutes, setText, clear, startNote };
  return { ...enter(), ...edits, moveBack, text: draft.text, typed, isCounting, filedUnder };
}

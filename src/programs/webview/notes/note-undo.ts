// Undo and redo for changes to notes.
import { errorMessage } from "#base/errors";
import { inverseChange, type NoteChange } from "#reading/notes/note-change";
import type { UndoDirection } from "../platform/shortcuts";
import type { announce } from "../ui/status";
import { type ChangeWording, describeChange, type SavedChange } from "./change-messages";
import { Queue } from "#programs/wire/queue";
import { isSummary } from "#reading/model/note";

interface Step extends Pick<ChangeWording, "name"> {
  readonly saved: SavedChange;
}

type SavedAction = Step & ChangeWording;

const stepsMax = 50;

/** Makes sharing a step of its own, so that undoing it leaves the reader with what they wrote, as a personal note. */
function stepsOf(action: Step): readonly Step[] {
  const { change, before, after } = action.saved;
  if (change.kind === "delete" || after?.audience !== "group" || before?.audience === "group") return [action];
  const stepOf = (saved: SavedChange): Step => ({ saved, name: describeChange(saved).name });
  const personal = { ...after, audience: "personal" } as const;
  const sharing = stepOf({
    change: { kind: "edit", id: after.id, fields: { audience: "group" } },
    before: personal,
    after,
  });
  // A summary's id in its personal file is unknown until it has been there.
  if (change.kind === "add")
    return isSummary(after) ? [sharing] : [stepOf({ change, before, after: personal }), sharing];
  const { audience: _, ...fields } = change.fields;
  if (Object.keys(fields).length === 0) return [sharing];
  return [stepOf({ change: { ...change, fields }, before, after: { ...personal, id: change.id } }), sharing];
}

export class NoteUndo {
  readonly #steps: Record<UndoDirection, Step[]> = { Undo: [], Redo: [] };
  readonly #save: (change: NoteChange) => Promise<SavedChange>;
  readonly #announce: typeof announce;
  readonly #queue = new Queue();
  /** The actions that are still being saved and that no undo is waiting for, oldest first. */
  #saving: Promise<SavedAction | undefined>[] = [];

  constructor(save: (change: NoteChange) => Promise<SavedChange>, say: typeof announce) {
    this.#save = save;
    this.#announce = say;
  }

  /**
   * Records an action whose save has begun, and announces it with an Undo button once it is saved. Actions and undos
   * take effect in the order in which the reader made them, whichever save finishes first.
   */
  add(saving: Promise<SavedAction | undefined>): Promise<void> {
    this.#saving.push(saving);
    return this.#queue.run(async () => {
      const action = await saving;
      this.#saving = this.#saving.filter((each) => each !== saving);
      if (!action) return;
      this.#steps.Undo = [...this.#steps.Undo, ...stepsOf(action)].slice(-stepsMax);
      this.#steps.Redo = [];
      if (action.status !== "") this.#offer(action.status, "Undo");
    });
  }

  can(direction: UndoDirection): boolean {
    return this.#saving.length > 0 ? direction === "Undo" : this.#steps[direction].length > 0;
  }

  step(direction: UndoDirection): Promise<void> {
    const target = direction === "Undo" ? this.#saving.pop() : undefined;
    return this.#queue.run(async () => {
      // If the action has failed, there is nothing to undo, and the reader did not mean the one before it.
      if (!target || (await target)) await this.#step(direction);
    });
  }

  async #step(direction: UndoDirection): Promise<void> {
    const step = this.#steps[direction].pop();
    if (!step) return;
    const opposite = direction === "Undo" ? "Redo" : "Undo";
    const { change, before, after } = step.saved;
    // A summary gets another id when it moves.
    // It also rejoins its other sections when it is withdrawn.
    const isMovedSummary = after && isSummary(after) && change.kind === "edit" && change.fields.body === undefined;
    const seen = isMovedSummary && { base: after };
    const inverse = inverseChange(
      change.kind === "edit" && after ? { ...change, id: after.id, ...seen } : change,
      before,
    );
    try {
      const saved = await this.#save(inverse);
      this.#steps[opposite].push({ saved, name: step.name });
      this.#offer(`${direction === "Undo" ? "Undid" : "Redid"} ${step.name}.`, opposite);
    } catch (error) {
      // The step may hold the only copy of a deleted note. Other steps are dropped, so that they block no earlier ones.
      if (inverse.kind === "add") this.#steps[direction].push(step);
      this.#announce(`Could not ${direction.toLowerCase()} ${step.name}. ${errorMessage(error)}`);
    }
  }

  #offer(message: string, direction: UndoDirection): void {
    this.#announce(message, { name: direction, act: () => void this.step(direction) });
  }
}

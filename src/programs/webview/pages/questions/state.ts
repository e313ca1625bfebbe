// The state of the organiser's dialog for questions and recaps.
import * as z from "zod/mini";
import type { AgendaSession } from "#programs/wire/meeting";
import type { Paste } from "../../meeting/paste/review";

export interface State extends Paste {
  readonly sessions: readonly AgendaSession[];
  readonly failure?: string;
}

export type PageEvent =
  | { readonly kind: "loaded"; readonly sessions: readonly AgendaSession[] }
  | { readonly kind: "changed"; readonly paste: Partial<Paste> }
  | { readonly kind: "failed"; readonly reason: string };

const maybeText = z.optional(z.string());
const savedSchema = z.object({
  pasted: z.string(),
  changes: z._default(
    z.record(
      z.string(),
      z.object({ text: maybeText, by: maybeText, isTicked: z.optional(z.boolean()), session: maybeText }),
    ),
    {},
  ),
});

/** Returns the part of the state that survives a reload. */
export const stateToSave = ({ pasted, changes }: State): Paste => ({ pasted, changes });

export const initialState = (saved: unknown): State => ({
  sessions: [],
  pasted: "",
  changes: {},
  ...savedSchema.safeParse(saved).data,
});

export function update(state: State, event: PageEvent): State {
  switch (event.kind) {
    case "loaded":
      return { ...state, sessions: event.sessions };
    case "changed":
      return { ...state, ...event.paste };
    case "failed":
      return { ...state, failure: event.reason };
  }
}

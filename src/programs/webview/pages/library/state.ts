// The state of the Library page.
import * as z from "zod/mini";
import { type LibraryContent, type LibraryTab, libraryTabSchema } from "#programs/wire/library";

/** The part of the state that survives a reload, or a visit to another tab. */
const viewSchema = z.object({
  tab: libraryTabSchema,
  query: z.string(),
  /** The shelves that show all their cards, as "TAB/TITLE". */
  unfolded: z.array(z.string()),
  /** The id of the idea whose explanation is open, if any. */
  idea: z.string(),
  /** The remaining fields apply to My papers. A paper must have all of `tags`, which are in lower case. */
  tags: z.array(z.string()),
  status: z.enum(["any", "new", "started", "done"]),
  order: z.enum(["recent", "title", "author", "year", "notes"]),
  isReversed: z.boolean(),
});
export type View = z.infer<typeof viewSchema>;

export interface State {
  readonly view: View;
  readonly content?: LibraryContent;
  readonly failure?: string | undefined;
}

export type PageEvent =
  | { readonly kind: "loaded"; readonly content: LibraryContent }
  | { readonly kind: "viewed"; readonly view: Partial<View> }
  | { readonly kind: "reset"; readonly tab: LibraryTab }
  | { readonly kind: "failed"; readonly reason: string };

export const noFilters: Pick<View, "query" | "tags" | "status"> = { query: "", tags: [], status: "any" };

const firstView: View = { ...noFilters, tab: "papers", unfolded: [], idea: "", order: "recent", isReversed: false };

export const initialState = (saved: unknown): State => ({ view: viewSchema.safeParse(saved).data ?? firstView });

export function update(state: State, event: PageEvent): State {
  switch (event.kind) {
    case "loaded":
      return { ...state, content: event.content, failure: undefined };
    case "viewed":
      return { ...state, view: { ...state.view, ...event.view } };
    case "reset":
      return { ...state, view: { ...state.view, ...noFilters, tab: event.tab } };
    case "failed":
      return { ...state, failure: event.reason };
  }
}

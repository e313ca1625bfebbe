// "Add to my talk", for the menus and the rows of buttons of whatever can be a stop in a meeting.
import type { JSX } from "preact";
import type { Talk, TalkEntry } from "#reading/path/talk";
import { createStore, useStore } from "../platform/store";
import { Button } from "./button";
import type { MenuItem } from "./menu";
import { announce } from "./status";

interface PageTalk {
  readonly talk: Talk;
  readonly change: (id: string, change: TalkEntry) => void;
  /** Shows the running order. */
  readonly open: () => void;
}

/** Undefined on a page that has no meeting. */
export const pageTalk = createStore<PageTalk | undefined, PageTalk>(undefined, (before, next) =>
  JSON.stringify(before?.talk) === JSON.stringify(next.talk) ? before : next,
);

export const addToTalkLabel = "Add to my talk";

export function addToTalk(id: string, entry?: TalkEntry): void {
  const { state } = pageTalk;
  if (!state) return;
  state.change(id, { ...entry, isIncluded: true });
  announce("Added to your talk.", { name: "Show the running order", act: state.open });
}

/** Returns the item that adds a stop or removes it again. There is none without an `id`. */
export function useTalkItems(id: string | undefined): readonly MenuItem[] {
  const page = useStore(pageTalk);
  if (!page || id === undefined) return [];
  if (!page.talk[id]?.isIncluded) return [{ title: addToTalkLabel, choose: () => addToTalk(id) }];
  const remove = (): void => {
    page.change(id, { isIncluded: false });
    announce("Removed from your talk.");
  };
  return [{ title: "Remove from my talk", choose: remove }];
}

export function TalkButton({ stop }: { readonly stop: string }): JSX.Element | null {
  const [item] = useTalkItems(stop);
  return item ? (
    <Button variant="quiet" onClick={item.choose}>
      {item.title}
    </Button>
  ) : null;
}

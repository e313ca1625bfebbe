// Edits a prop so that it does not answer an open question.
import type { Folder, Notice, Photo, PropMark, Screen } from "../contract";

const hiddenPhoto = { of: "party", state: "unknown" } as const;

/** Replaces whatever a prop shows with a question mark. */
export function coveredProp(mark: PropMark): PropMark {
  const { id, tint, width, height } = mark;
  switch (mark.kind) {
    case "phone": {
      const { name, face, title, page } = mark;
      return { kind: "phone", id, tint, width, height, name, face, title, page, screen: { text: "", sign: "unknown" } };
    }
    case "message":
      return { kind: "message", id, tint, width, height, name: mark.name, face: mark.face, text: "?" };
    case "photo":
      return { ...mark, ...hiddenPhoto };
    case "folder":
      return { ...mark, photo: hiddenPhoto };
    case "statement": {
      const old = mark.entries.filter(({ state }) => state === "old");
      return {
        ...mark,
        balance: "?",
        entries: [...old, { id: `${id} hidden`, text: "", amount: "?", state: "unknown" }],
      };
    }
    case "illustration": {
      const parts = mark.concealed ?? [{ text: "?", x: mark.across / 2, y: mark.down / 2 }];
      return { ...mark, parts, description: "" };
    }
    case "sign":
      return { kind: "sign", id, width, height };
  }
}

const unjudged = <T extends Notice>(notice: T): T => ({ ...notice, wrong: undefined });

const unjudgedPhoto = <T extends Photo>(photo: T): T =>
  photo.state === "wrong" ? { ...photo, state: undefined } : photo;

const unjudgedFolder = <T extends Folder>(folder: T): T => ({
  ...folder,
  photo: folder.photo && unjudgedPhoto(folder.photo),
});

function unjudgedScreen(screen: Screen): Screen {
  if ("messages" in screen) return { messages: screen.messages.map(unjudged) };
  if ("photos" in screen) return { photos: screen.photos.map(unjudgedPhoto) };
  return "folders" in screen ? { folders: screen.folders.map(unjudgedFolder) } : unjudged(screen);
}

/** Keeps what a prop shows, but not whether that is right or wrong. */
export function withoutVerdict(mark: PropMark): PropMark {
  switch (mark.kind) {
    case "phone": {
      const status = mark.status && unjudged(mark.status);
      return { ...mark, wrong: undefined, mood: undefined, status, screen: unjudgedScreen(mark.screen) };
    }
    case "message":
      return { ...unjudged(mark), mood: undefined };
    case "photo":
      return unjudgedPhoto(mark);
    case "folder":
      return unjudgedFolder(mark);
    case "statement": {
      const entries = mark.entries.map((entry) =>
        entry.state === "right" || entry.state === "wrong" ? { ...entry, state: undefined } : entry,
      );
      return { ...mark, entries };
    }
    case "illustration":
      return mark.concealed ? coveredProp(mark) : mark;
    case "sign":
      return mark.sign === "agrees" || mark.sign === "disagrees" ? coveredProp(mark) : mark;
  }
}

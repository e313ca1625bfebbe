// A personal store whose personal folder is unavailable, so that everything stays in the extension's storage.
import { PersonalStore } from "#programs/host/library/personal-store";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";

const trouble = { kind: "missing", message: "" } as const;

export const storageOnly = (): PersonalStore =>
  new PersonalStore(
    fake(Uri.file("/storage")),
    { home: fake(Uri.file("/away")), homes: [] },
    { trouble, check: async () => trouble },
  );

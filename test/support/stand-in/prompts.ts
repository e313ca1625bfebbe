// The stand-in's dialogs and quick picks.
import { EventEmitter, Uri } from "./basics";

/**
 * Answers a prompt, given the labels of its choices, or dismisses it with undefined. An input box has the one label
 * "input", an Open dialog has "path", and a Save dialog has the path that it proposes.
 */
export type Answer = (labels: readonly string[], prompt: Prompt) => string | undefined | Promise<string | undefined>;

export interface Prompt {
  /** A "dialog" is modal. A "notification" is not, and usually follows work that is done. */
  readonly kind: "pick" | "input" | "open" | "save" | "dialog" | "notification" | "error";
  readonly title?: string | undefined;
  readonly detail?: string | undefined;
}

type Options = Omit<Prompt, "kind"> & {
  readonly modal?: boolean;
  readonly canPickMany?: boolean;
  readonly defaultUri?: Uri;
};

/** Takes the first choice that contains one of the texts, or types what is given for "input" or "path". */
export const choosing =
  (texts: readonly string[], typed: { readonly input?: string; readonly path?: string } = {}): Answer =>
  (labels) =>
    labels[0] === "input" || labels[0] === "path"
      ? typed[labels[0]]
      : labels.find((label) => texts.some((text) => label.includes(text)));

type Item = string | { readonly label?: string; readonly title?: string };

const labelOf = (item: Item): string => (typeof item === "string" ? item : (item.label ?? item.title ?? ""));

export function createPrompts(world: { readonly answer: Answer; readonly messages: string[] }) {
  const choose = async (items: readonly Item[], prompt: Prompt): Promise<Item | undefined> => {
    const answer = await world.answer(items.map(labelOf), prompt);
    return items.find((item) => labelOf(item) === answer);
  };
  const askForFile = async (label: string, prompt: Prompt): Promise<Uri | undefined> => {
    const path = await world.answer([label], prompt);
    return path ? Uri.file(path) : undefined;
  };
  const showMessage =
    (kind: Prompt["kind"]) =>
    async (title: string, ...items: readonly Item[]) => {
      world.messages.push(title);
      const { modal, detail }: Options = typeof items[0] === "object" ? items[0] : {};
      return choose(items, { kind: modal ? "dialog" : kind, title, detail });
    };
  return {
    showErrorMessage: showMessage("error"),
    showWarningMessage: showMessage("notification"),
    showInformationMessage: showMessage("notification"),
    showInputBox: async ({ title }: Options = {}) => world.answer(["input"], { kind: "input", title }),
    showOpenDialog: async ({ title, defaultUri }: Options = {}) => {
      const file = await askForFile("path", { kind: "open", title });
      // The editor shows the file system of the default folder.
      return file && [file.with({ scheme: defaultUri?.scheme ?? "file" })];
    },
    showSaveDialog: ({ defaultUri, title }: Options) => askForFile(defaultUri?.path ?? "path", { kind: "save", title }),
    showQuickPick: async (items: readonly Item[] | Promise<readonly Item[]>, { canPickMany, title }: Options = {}) => {
      const item = await choose(await items, { kind: "pick", title });
      return canPickMany && item ? [item] : item;
    },
    createQuickPick: () => createQuickPick(choose),
  };
}

/** It is answered as soon as it is shown. */
function createQuickPick(choose: (items: readonly Item[], prompt: Prompt) => Promise<Item | undefined>) {
  const accepted = new EventEmitter<void>();
  const hidden = new EventEmitter<void>();
  const never = new EventEmitter<void>();
  const input = {
    title: "",
    value: "",
    items: [] as readonly Item[],
    activeItems: [],
    selectedItems: [] as readonly Item[],
    onDidAccept: accepted.event,
    onDidHide: hidden.event,
    onDidChangeActive: never.event,
    onDidChangeValue: never.event,
    onDidTriggerButton: never.event,
    onDidTriggerItemButton: never.event,
    show: (): void =>
      queueMicrotask(async () => {
        input.selectedItems = [await choose(input.items, { kind: "pick", title: input.title })].flatMap(
          (item) => item ?? [],
        );
        (input.selectedItems.length > 0 ? accepted : hidden).fire();
      }),
    hide: (): void => hidden.fire(),
    dispose: (): void => hidden.dispose(),
  };
  return input;
}

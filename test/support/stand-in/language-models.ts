// The stand-in's language models, which reply with whatever a test has scripted.

export class LanguageModelTextPart {
  constructor(readonly value: string) {}
}

export class LanguageModelDataPart {
  constructor(
    readonly data: Uint8Array,
    readonly mimeType: string,
  ) {}

  static image(data: Uint8Array, mimeType: string): LanguageModelDataPart {
    return new LanguageModelDataPart(data, mimeType);
  }
}

type Message = readonly (LanguageModelTextPart | LanguageModelDataPart)[];

export const LanguageModelChatMessage = {
  User: (parts: Message): Message => parts,
  Assistant: (text: string): Message => [new LanguageModelTextPart(text)],
};

export interface ScriptedModel {
  readonly id: string;
  readonly name: string;
  readonly vendor: string;
  readonly maxInputTokens: number;
  readonly capabilities?: { readonly supportsImageToText: boolean };
  /** The text of each request so far. */
  readonly requests: readonly string[];
  /** The pictures in their last messages. */
  readonly pictures: readonly Uint8Array[];
  /** Whether each request has been cancelled. */
  readonly tokens: readonly { readonly isCancellationRequested: boolean }[];
  readonly sendRequest: (
    messages: readonly Message[],
    options: unknown,
    token: { readonly isCancellationRequested: boolean },
  ) => Promise<{ readonly stream: AsyncIterable<unknown> }>;
}

/** A reply arrives in pieces. An error breaks it off, and a promise holds it up. */
type Piece = string | Error | Promise<string> | LanguageModelDataPart;

async function* stream(pieces: readonly Piece[]): AsyncIterable<unknown> {
  for (const piece of pieces) {
    if (piece instanceof Error) throw piece;
    yield piece instanceof LanguageModelDataPart ? piece : new LanguageModelTextPart(await piece);
  }
}

/** Returns a model that gives these replies in turn. */
export function scriptedModel(
  replies: readonly (string | readonly Piece[])[],
  fields: Partial<Pick<ScriptedModel, "id" | "name" | "vendor" | "maxInputTokens" | "capabilities">> = {},
): ScriptedModel {
  const requests: string[] = [];
  const pictures: Uint8Array[] = [];
  const tokens: ScriptedModel["tokens"][number][] = [];
  return {
    id: "oracle",
    name: "Oracle",
    vendor: "stand-in",
    maxInputTokens: 100_000,
    ...fields,
    requests,
    pictures,
    tokens,
    sendRequest: async (messages, _options, token) => {
      const reply = replies[requests.length] ?? [new Error("No reply was scripted.")];
      requests.push(
        messages.flatMap((parts) => parts.flatMap((part) => ("value" in part ? part.value : []))).join("\n"),
      );
      pictures.push(...(messages.at(-1) ?? []).flatMap((part) => ("data" in part ? [part.data] : [])));
      tokens.push(token);
      return { stream: stream([reply].flat()) };
    },
  };
}

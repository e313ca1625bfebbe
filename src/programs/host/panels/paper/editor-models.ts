// The editor's language models, as Copilot really offers them: which of them answer, and how to read a reply.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { uniqueBy } from "#base/maps";
import { decodeUnicode } from "#base/unicode";
import type { LanguageModel, ModelList, ReplyPiece } from "#reading/ask/conversation";
import type { languageModelContract } from "#programs/wire/language-model";
import type { RpcParams } from "#programs/wire/rpc";

export const signInCommand = "workbench.action.chat.triggerSetup";

/** Copilot registers these for its agents' sessions. Their replies to an extension are always empty. */
const silentVendors = new Set(["copilotcli", "claude-code"]);

const isAlias = ({ vendor, id }: vscode.LanguageModelChat): boolean =>
  vendor === "copilot" && id.startsWith("copilot-");

/** The editor itself does not apply this setting to an extension's requests. */
const isTurnedOff = (): boolean => vscode.workspace.getConfiguration("chat").get("disableAIFeatures") === true;

export const idOf = ({ vendor, id }: vscode.LanguageModelChat): string => `${vendor}/${id}`;

const isAuto = (model: vscode.LanguageModelChat): boolean => idOf(model) === "copilot/auto";

const nameOf = (model: vscode.LanguageModelChat): string => (isAuto(model) ? "Copilot Auto" : model.name);

export async function availableModels(): Promise<readonly vscode.LanguageModelChat[]> {
  const all = isTurnedOff() ? [] : await vscode.lm.selectChatModels();
  const answering = all.filter((model) => !silentVendors.has(model.vendor) && !isAlias(model));
  return uniqueBy(answering, (model) => (model.vendor === "copilot" ? model.name : idOf(model)));
}

export async function obstacleToModels(): Promise<ModelList["obstacle"]> {
  if (isTurnedOff()) return "turnedOff";
  return (await vscode.commands.getCommands(true)).includes(signInCommand) ? "signedOut" : undefined;
}

/** Newer editors have these at run time, but the types of the oldest that we support lack them. */
type Capable = vscode.LanguageModelChat & { readonly capabilities?: { readonly supportsImageToText?: boolean } };
interface DataPart {
  readonly mimeType?: string;
  readonly data?: Uint8Array;
}
const dataParts = ():
  | { readonly image?: (data: Uint8Array, type: string) => vscode.LanguageModelTextPart }
  | undefined => Reflect.get(vscode, "LanguageModelDataPart") as ReturnType<typeof dataParts>;

export const describeModel = (model: Capable): LanguageModel => ({
  id: idOf(model),
  name: nameOf(model),
  vendor: model.vendor,
  maxInputTokens: model.maxInputTokens,
  takesPictures: model.capabilities?.supportsImageToText === true && dataParts()?.image !== undefined,
});

type Request = Pick<RpcParams<typeof languageModelContract, "askModel">, "messages" | "picture">;

/** The picture goes into the last message, because Copilot prunes earlier ones first. */
function chatMessages({ messages, picture }: Request): vscode.LanguageModelChatMessage[] {
  const image = picture && dataParts()?.image?.(picture.bytes, picture.type);
  return messages.map(({ role, text }, at) =>
    role === "assistant"
      ? vscode.LanguageModelChatMessage.Assistant(text)
      : vscode.LanguageModelChatMessage.User([
          new vscode.LanguageModelTextPart(text),
          ...(image && at === messages.length - 1 ? [image] : []),
        ]),
  );
}

/** Auto reveals its choice only in a marker, "MODEL\…", which Copilot adds to the replies of some models. */
function chosenModel(part: unknown, models: readonly vscode.LanguageModelChat[]): string | undefined {
  const { mimeType, data } = Object(part) as DataPart;
  if (mimeType !== "stateful_marker" || !data) return undefined;
  const [chosen] = decodeUnicode(data).split("\\");
  return models.find((model) => model.vendor === "copilot" && model.id === chosen)?.name;
}

/** Sends a request, and reports its text as it arrives. Never rejects. */
export async function streamReply(
  model: vscode.LanguageModelChat,
  request: Request & { readonly models: readonly vscode.LanguageModelChat[] },
  token: vscode.CancellationToken,
  report: (text: string) => void,
): Promise<NonNullable<ReplyPiece["end"]>> {
  const justification = vscode.l10n.t("To explain a paper, and to answer your questions about it.");
  let name = nameOf(model);
  try {
    const { stream } = await model.sendRequest(chatMessages(request), { justification }, token);
    for await (const part of stream)
      if (part instanceof vscode.LanguageModelTextPart) report(part.value);
      else if (isAuto(model)) name = chosenModel(part, request.models) ?? name;
    return { model: name };
  } catch (error) {
    const { name: kind = "", code = "" } = Object(error) as { readonly name?: string; readonly code?: string | number };
    return { model: name, error: { name: kind, code: String(code), message: errorMessage(error) } };
  }
}

// The messages by which a page uses one of the editor's language models. The host pushes each reply in pieces.
import * as z from "zod/mini";
import type { ModelList, ReplyPiece } from "#reading/ask/conversation";
import { askedNoteSchema } from "./note";
import { bytesSchema } from "./paper-file";
import type { RpcContract } from "./rpc";

const maybeText = z.optional(z.string());

const modelListSchema = z.object({
  models: z.readonly(
    z.array(
      z.object({
        id: z.string(),
        name: z.string(),
        vendor: z.string(),
        maxInputTokens: z.number(),
        takesPictures: z.boolean(),
      }),
    ),
  ),
  allowed: maybeText,
  last: maybeText,
  obstacle: z.optional(z.enum(["signedOut", "turnedOff"])),
}) satisfies z.ZodMiniType<ModelList>;

const errorSchema = z.object({ name: z.string(), code: z.string(), message: z.string() });
const pieceSchema = z.object({
  text: z.string(),
  end: z.optional(z.object({ model: z.string(), error: z.optional(errorSchema) })),
}) satisfies z.ZodMiniType<ReplyPiece>;

/** Identifies what would be sent: a hash of a PDF or, without one, of the paper's title. */
const paper = z.string().check(z.regex(/^\w{1,32}$/));
/** The page names each reply, so that it can stop one that has not begun. */
const replySchema = z.object({ reply: z.string() });

export const languageModelContract = {
  /** Only the host knows which of a session's text is private, and which is its own rather than a guide's. */
  isPrivateQuestion: {
    params: askedNoteSchema,
    result: z.object({
      isPrivate: z.boolean(),
      isOnOwnProse: z.optional(z.boolean()),
      /** The sentences in which the session's own text states a rule. */
      ownRules: z.optional(z.array(z.string())),
    }),
  },
  /** Returns the English name of the editor's display language, unless that is English. */
  editorLanguage: { params: z.object({}), result: z.object({ language: maybeText }) },
  /** Sent only when the user asks a question, because it activates every provider. */
  languageModels: { params: z.object({ paper }), result: modelListSchema },
  /** Starts the editor's own sign-in to Copilot. `modelsChanged` follows if it succeeds. */
  signIn: { params: z.object({}) },
  /** Records the user's consent to send one paper to one model, in place of any other. Without `id`, withdraws it. */
  allowModel: { params: z.object({ paper, id: maybeText }) },
  /** Unlike `languageModels`, this activates no provider. */
  isModelAllowed: { params: z.object({ paper }), result: z.object({ isAllowed: z.boolean() }) },
  /** Rejects unless the user has allowed this model for this paper, and if the text has the session's own prose. */
  askModel: {
    params: z.extend(replySchema, {
      paper,
      id: z.string(),
      messages: z.readonly(z.array(z.object({ role: z.enum(["user", "assistant"]), text: z.string() }))),
      picture: z.optional(z.object({ bytes: bytesSchema, type: z.enum(["image/png", "image/jpeg"]) })),
    }),
  },
  stopReply: { params: replySchema },
} as const satisfies RpcContract;

export const languageModelPageContract = {
  /** The host waits for the result, so a busy page gets larger pieces. It stops a reply that is no longer wanted. */
  replyGrew: { params: z.extend(replySchema, { piece: pieceSchema }), result: z.object({ isWanted: z.boolean() }) },
  modelsChanged: { params: z.object({}) },
} as const satisfies RpcContract;

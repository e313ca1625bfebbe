// The message with which a page asks for the texts that are related to a reader's question.
import * as z from "zod/mini";
import type { Related } from "#reading/search/related-texts";
import type { RpcContract } from "./rpc";

const maybeText = z.optional(z.string());

/** `reading` and `section` are absent for a question on the guide. */
const requestSchema = z.object({ question: z.string(), selection: z.string(), reading: maybeText, section: maybeText });
export type RelatedRequest = z.infer<typeof requestSchema>;

const textsSchema = z.readonly(
  z.array(
    z.object({
      kind: z.enum(["remark", "answer", "passage", "idea"]),
      title: z.string(),
      lead: z.string(),
      text: z.string(),
      source: z.string(),
      link: z.optional(z.object({ session: maybeText, anchor: maybeText })),
      lab: maybeText,
    }),
  ),
);

/** Both the extension and a website handle this request. The result holds no note and no private text. */
export const relatedContract = {
  related: {
    params: requestSchema,
    result: z.object({ items: textsSchema, context: textsSchema }) satisfies z.ZodMiniType<Related>,
  },
} as const satisfies RpcContract;

// Why a model gave no usable reply, and what the reader can do about it.
import { ellipsise, upperFirst, withFullStop } from "#base/text";

export interface Failure {
  readonly message: string;
  /** "choose" is another model, "less" a shorter request, and "text" a request without its picture. */
  readonly remedy: "retry" | "choose" | "less" | "text" | "continue";
}

/** An error as a provider threw it. */
export interface ProviderError {
  readonly name: string;
  readonly code: string;
  readonly message: string;
}

const failure = (message: string, remedy: Failure["remedy"]): Failure => ({ message: upperFirst(message), remedy });

export const retryable = (message: string): Failure => failure(message, "retry");

export const cutOff = (model: string): Failure => failure(`${model} stopped before the end.`, "continue");

export const emptyReply = (model: string): Failure => failure(`${model} sent an empty reply.`, "choose");

export const tooSmall = (model: string): Failure =>
  failure(`${model} cannot take enough text. Choose a larger model.`, "choose");

export const refusal = (model: string): Failure =>
  failure(`${model} declined to answer. Copilot does so if a question seems unrelated to programming.`, "choose");

export const undrawnPicture: Failure = failure("The picture could not be drawn, so nothing was sent.", "text");

/** Copilot's system message prescribes “Sorry, I can't assist with that.” */
export const isRefusal = (reply: string): boolean =>
  /^(?:(?:I['’]m |I am )?sorry,? (?:but )?)?I can(?:['’]t|not) (?:assist|help)(?: you)? with (?:that|this)(?: request)?\.?$/i.test(
    reply.trim(),
  );

const detailLengthMax = 200;

/** Returns the words of an error, without the JSON in which Copilot wraps a server's. */
function detailOf(message: string): string {
  const words = /"message":\s*"([^"]+)"/.exec(message)?.[1] ?? message.replace(/\s*\{.*/s, "");
  return withFullStop(ellipsise(words.trim() || "no reason was given", detailLengthMax));
}

/** Copilot reports most causes only by an error's name or message, and uses "Blocked" for too many requests. */
export function failureOf({ name, code, message }: ProviderError, model: string, hadPicture: boolean): Failure {
  const matches = (pattern: RegExp): boolean => pattern.test(`${name} ${code} ${message}`);
  const tooLong = failure(`The request is too long for ${model}.`, "less");
  if (code === "NoPermissions")
    return retryable(`The editor has not allowed IDSRG Reader to use ${model}. Allow it in the Accounts menu.`);
  if (matches(/QuotaExceeded|quota_exceeded|insufficient_quota/))
    return failure(`Your quota for ${model} is used up.`, "choose");
  if (matches(/rate.?limit|too many requests|(?:^|: | )429\b/i))
    return retryable(`${model} has had too many requests. Wait a minute, and try again.`);
  if (matches(/got filtered|content.filter/i))
    return failure(
      `A filter blocked the reply from ${model}. Your organisation’s policy on public code may do this to a quotation.`,
      "choose",
    );
  if (matches(/Response too long/)) return cutOff(model);
  if (matches(/token limit|context.(?:length|window)|prompt.token|prompt is too long|No lowest priority node/i))
    return tooLong;
  // A hyphenated word is usually part of a model's name.
  if (hadPicture && matches(/(?<![\w-])(?:vision|images?)(?![\w-])/i))
    return failure(`${model} did not accept the picture.`, "text");
  if (matches(/(?:^| )413\b|(?:payload|entity|content|request)[ _]?too[ _]?large/i)) return tooLong;
  if (code === "NotFound" || matches(/model_not_supported|Endpoint not found/))
    return failure(`${model} is not available. Your plan or your organisation may not include it.`, "choose");
  if (name === "Canceled") return retryable(`The request to ${model} was cancelled.`);
  return code === "Blocked" || matches(/off.?topic/i)
    ? failure(`${model} refused the request: ${detailOf(message)}`, "choose")
    : retryable(`${model} did not finish: ${detailOf(message)}`);
}

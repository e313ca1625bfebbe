// Takes a member's message to a GitHub issue, an email or a chat channel. Nothing is sent until the member submits it.

type Destination = "issue" | "email" | "channel";

/** Classifies the `ask` field of season.md. Any URL that is not a repository's is taken for a chat channel. */
function kindOf(destination: string): Destination {
  if (!destination.startsWith("https://")) return "email";
  return /^https:\/\/(?:[\w-]+\.)*(?:github|ghe)\.[\w.-]+(?:\/[\w.-]+){2}\/?$/i.test(destination) ? "issue" : "channel";
}

/** Returns the text of the button that sends a question, and of the receipt that follows it. */
export const sendingWords = (destination: string): { readonly label: string; readonly receipt: string } =>
  ({
    issue: { label: "Send on GitHub", receipt: "Issue drafted" },
    email: { label: "Send by email", receipt: "Email drafted" },
    channel: { label: "Copy and open the channel", receipt: "Copied for the channel" },
  })[kindOf(destination)];

/** A channel's URL cannot carry the message. */
function messageUrl(destination: string, title: string, message: string): string {
  const [subject, body] = [title, message.replace(/\r?\n/g, "\r\n")].map(encodeURIComponent);
  return {
    issue: `${destination.replace(/(?:\.git)?\/?$/, "")}/issues/new?title=${subject}&body=${body}`,
    email: `mailto:${destination}?subject=${subject}&body=${body}`,
    channel: destination,
  }[kindOf(destination)];
}

/** Returns the URL of a message in which a member offers to lead the meeting on the date `when`. */
export const offerUrl = (destination: string, when: string): string =>
  messageUrl(destination, `I can lead a meeting: ${when}`, "The paper I have in mind: ");

/** Windows opens no URL of more than about 2,080 characters. */
const urlLengthMax = 2000;

/** Returns a question's URL. A message that would make it too long is omitted, and has to be pasted instead. */
export function questionLink(
  destination: string,
  sessionTitle: string,
  message: string,
): { readonly url: string; readonly hasMessage: boolean } {
  const urlWith = (body: string): string => messageUrl(destination, `Question on “${sessionTitle}”`, body);
  const hasMessage = kindOf(destination) !== "channel" && urlWith(message).length <= urlLengthMax;
  return { url: urlWith(hasMessage ? message : ""), hasMessage };
}

interface Delivery {
  /** Undefined to copy the message for a chat. */
  readonly destination: string | undefined;
  readonly sessionTitle: string;
  readonly copy: (text: string) => PromiseLike<unknown>;
  readonly open: (url: string) => unknown;
}

/** Hands a question to the member's mail program, browser or clipboard, and returns what is left for them to do. */
export async function deliverQuestion(
  message: string,
  { destination, sessionTitle, copy, open }: Delivery,
): Promise<string> {
  if (destination === undefined) {
    await copy(message);
    return "Copied, but not sent yet. Paste it into the group’s chat.";
  }
  const { url, hasMessage } = questionLink(destination, sessionTitle, message);
  if (!hasMessage) await copy(message);
  await open(url);
  if (kindOf(destination) === "channel")
    return `Copied, but not sent yet. Paste it into the channel that has just opened, or go to ${destination}.`;
  const isIssue = kindOf(destination) === "issue";
  const verb = isIssue ? "Submit" : "Send";
  const noun = isIssue ? "issue" : "email";
  const instruction = hasMessage ? verb : "Your question is too long for a link, so it has been copied. Paste it into";
  return `${instruction} the ${noun} that has just opened. If nothing opened, send your question to ${destination}.`;
}

// Splits text that was copied from a chat, from email or from GitHub into messages, and removes what the program put
// around them: names, times, reactions and reply counts.

export interface CopiedMessage {
  /** Empty if the text does not name one. */
  readonly sender: string;
  /** Whether a chat's header or time precedes the message. A chat never wraps lines, whereas email does. */
  readonly isChat: boolean;
  readonly lines: readonly string[];
}

const time = String.raw`\d{1,2}[:.]\d\d(?::\d\d)?(?:\s?[AaPp][Mm])?`;
const weekday = "(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day";
const month = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*";
const date = String.raw`(?:${month} \d{1,2}(?:st|nd|rd|th)?|\d{1,2} ${month})(?:,? \d{4})?`;
const day = String.raw`(?:Today|Yesterday|(?:${weekday},? )?${date}|${weekday}|\d{1,4}[/.-]\d\d?(?:[/.-]\d{2,4})?)`;
const stamp = String.raw`(?:(?:${day},? (?:at )?)?${time}|\d+ (?:minute|hour|day|month)s? ago)`;
const emoji = String.raw`(?::[\w+'-]+:|\p{Extended_Pictographic}[\p{Emoji_Modifier}\ufe0f\u200d]*)`;
const name = String.raw`[^\s:?•—][^:?]{0,59}?`;

/** Slack puts a sender's status emoji before the time. */
const stampLine = new RegExp(String.raw`^(?:${emoji}\s*)?\[?${stamp}\]?$`, "u");
const nameLine = new RegExp(String.raw`^(\p{L}[^:?!]{0,59}?)\s*${emoji}?$`, "u");

/** Lines that start a message. The groups are the sender and any text on the same line. */
const chatHeaders = [
  String.raw`^\[[^\]]{0,24}${time}[^\]]{0,24}\]\s*<?(${name})[:>]\s*(.*)$`,
  String.raw`^(?:Edited)?\[${stamp}\]\s*(${name})$`,
  String.raw`^(?:[\d/.-]{6,10},? )?${time} (?:[-–] )?<?(${name})[:>]\s*(.*)$`,
  String.raw`^(${name})(?:\s*${emoji}\s+|\s{2,}| [—–] |, (?=\[)| (?=\[))\[?${stamp}\]?$`,
].map((source) => new RegExp(source, "u"));
const mailHeaders = [
  /^From:\s*(.*)$/i,
  new RegExp(String.raw`^On .{5,80}?${time},? (.{1,120}) wrote:$`),
  /^@?([\w-]{1,39}) (?:commented|opened)(?: this issue)?(?: on [\w ,]+| [\w ]+ ago| yesterday| last \w+)$/,
];

const mailFurniture =
  /^(?:(?:To|Cc|Date|Sent|Subject|Reply-To):.*|-{2,}[ \w]*-*|_{3,}|Begin forwarded message:|Sent from my .*)$/i;
const chatFurniture = new RegExp(
  `^(?:${[
    String.raw`(?:${emoji}\s*)+\d*|\d{1,3}|\d+ [\w ]{1,30} reactions?(?: with [\w -]+)?\.\d*|like \d+`,
    String.raw`\d+ repl(?:y|ies)|(?:.{0,40} (?:ago|${time}))?View thread|Last reply .{0,40}|Also sent to the channel`,
    String.raw`(?:joined|left|was added to) #.*|This message (?:has been|was) deleted\..*|[Hh]as context menu`,
    String.raw`New|Edited|\(edited\)|Image|Expand|Reply|${day}`,
  ].join("|")})$`,
  "u",
);

export function splitMessages(copied: string): readonly CopiedMessage[] {
  const lines = copied
    .replace(/\r\n?/g, "\n")
    .replace(/[\u00a0\u202f]/g, " ")
    .replace(/[\u200b\u200e\u200f\u2060\ufeff]/g, "")
    .replace(/[^\S\n]{3,}/g, "  ")
    .split("\n");
  let current = { sender: "", isChat: false, lines: new Array<string>() };
  const messages = [current];
  let firstLine = -1;
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]?.trim() ?? "";
    const header = headerAt(lines, at, current.sender, at === firstLine);
    if (header) {
      current = { sender: header.sender, isChat: header.isChat, lines: [] };
      messages.push(current);
      firstLine = header.isChat && header.text === "" ? at + header.lineCount : -1;
      at += header.lineCount - 1;
    }
    const text = header ? header.text : line;
    if (!(current.isChat ? chatFurniture : mailFurniture).test(text))
      current.lines.push(current.isChat ? text.replace(/\(edited\)$/, "").trimEnd() : text);
  }
  return messages.filter((message) => message.lines.some(Boolean));
}

interface Header extends Omit<CopiedMessage, "lines"> {
  readonly lineCount: number;
  /** The start of the message, if it shares the header's line. */
  readonly text: string;
}

/** The line that directly follows a header `isFirstLine`, and is never taken for a name. */
function headerAt(lines: readonly string[], at: number, lastSender: string, isFirstLine: boolean): Header | undefined {
  const line = lines[at]?.trim() ?? "";
  const chat = { isChat: true, lineCount: 1, text: "" };
  // A sender's further messages have only a time.
  if (stampLine.test(line)) return { ...chat, sender: lastSender };
  // Teams precedes each header with a preview of the message, which ends "by NAME".
  const previewed = senderAt(lines, at + 1);
  if (previewed !== undefined && line.endsWith(` by ${previewed}`)) return { ...chat, sender: previewed, lineCount: 3 };
  const sender = isFirstLine ? undefined : senderAt(lines, at);
  if (sender !== undefined) return { ...chat, sender, lineCount: 2 };
  for (const shape of [...mailHeaders, ...chatHeaders]) {
    const [, named, text = ""] = shape.exec(line) ?? [];
    if (named !== undefined) return { sender: named, isChat: chatHeaders.includes(shape), lineCount: 1, text };
  }
  return undefined;
}

/** Returns the name on a line of its own above a time, unless that line just ends the message before a further one. */
function senderAt(lines: readonly string[], at: number): string | undefined {
  const below = lines[at + 1] ?? "";
  if (!stampLine.test(below.trim())) return undefined;
  const isBareTime = /^\[?\d{1,2}:\d\d\]?\s*$/.test(below);
  const sender = nameLine.exec(lines[at]?.trim() ?? "")?.[1];
  const isProse = sender === undefined || sender.split(" ").length > 5 || /\p{Ll}{2}\.$/u.test(sender);
  if (isProse) return undefined;
  if (!isBareTime) return sender;
  // A further message's time looks the same, so the name must start a paragraph, and not read like a phrase.
  return lines[at - 1]?.trim() || /^\p{Ll}\S* /u.test(sender) ? undefined : sender;
}

// The text alternative of a prop.
import { joinList } from "#base/text";
import type { Folder, Notice, Photo, PropMark, Screen } from "../contract";

const subjects = { party: "the party", hills: "hills", sea: "the sea", tree: "a tree" } as const;

const verdictOn = (isWrong = false): string => (isWrong ? ", which is wrong" : "");

function describePhoto({ of, state }: Photo): string {
  if (state === "missing" || state === "empty") return "no photo";
  if (state === "unknown") return "something hidden";
  const subject = typeof of === "string" ? subjects[of] : (of.subject ?? "something");
  return `a ${state === "pending" ? "pending " : ""}photo of ${subject}${verdictOn(state === "wrong")}`;
}

const describeFolder = ({ name, photo }: Folder): string => `${name} with ${photo ? describePhoto(photo) : "no photo"}`;

const describeNotice = ({ text, detail, wrong }: Notice): string =>
  `“${[text, detail].filter(Boolean).join(": ")}”${verdictOn(wrong)}`;

function describeScreen(screen: Screen): string {
  if ("photos" in screen) return joinList(screen.photos.map(describePhoto));
  if ("folders" in screen) return joinList(screen.folders.map(describeFolder));
  if ("messages" in screen) return screen.messages.map(describeNotice).join(", then ");
  return screen.text && describeNotice(screen);
}

/** Returns a sentence that says what a prop shows. A sign has none, because it only comments on other marks. */
export function describeProp(mark: PropMark): string {
  switch (mark.kind) {
    case "phone": {
      const { name, page, screen, status, button, wrong } = mark;
      const device = `${name === undefined ? "The" : `${name}'s`} ${page ? "view" : "phone"}`;
      const statusLine = status?.text ? `, and ${describeNotice(status)}` : "";
      const foot = button === undefined ? statusLine : `, and the button “${button}”`;
      return `${device}${wrong ? ", in red," : ""} shows ${describeScreen(screen) || "nothing"}${foot}.`;
    }
    case "message":
      return `${mark.name ?? "A message"}: ${describeNotice(mark)}.`;
    case "photo":
      return `There is ${describePhoto(mark)}.`;
    case "folder":
      return `There is a folder ${describeFolder(mark)}.`;
    case "statement": {
      const recent = mark.entries.filter(({ state }) => state !== "old");
      const entries = joinList(recent.map(({ text, amount }) => `${text} ${amount}`)) || "nothing new";
      const verdict = verdictOn(recent.some(({ state }) => state === "wrong"));
      return `${mark.title} shows ${entries}${verdict}. The balance is ${mark.balance}.`;
    }
    case "illustration":
      return mark.description;
    case "sign":
      return "";
  }
}

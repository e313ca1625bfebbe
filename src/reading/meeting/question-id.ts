// The ids of members' questions, which a page derives as the host does.
import { hashText } from "../hash";

export const membersGroup = { id: "members", title: "Members' questions" };

/** The time sorts the questions, and the digits of the hash distinguish those asked in the same second. */
export function newQuestionId(prefix: string, question: { readonly text: string }, now: number): string {
  const hash = Number.parseInt(hashText(JSON.stringify(question)).slice(-6), 36) % 100_000;
  return `${prefix}.${membersGroup.id}.${Math.floor(now / 1000)}${String(hash).padStart(5, "0")}`;
}

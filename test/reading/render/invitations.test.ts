// The parser marks the invitations to run a simulation, so that nothing else has to recognise their words.
import { expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { opensInvitation } from "#reading/render/invitations-plugin";
import { parseMarkdown, renderMarkdown } from "#reading/render/markdown";
import { readHtml, withClass } from "../page/read-html";

const context = { groups: [], registry: knownLabs, home: () => undefined };

it.each([
  ["[Try it: two *leaders*](lab:raft/retry)", "two leaders"],
  ["Or [Try it on a related case: a tie](lab:raft/retry).", "a tie"],
  ["[Try it](lab:raft/retry)", "Try it"],
  ["A fact.[^a]\n\n[^a]: [Try it: a retry](lab:raft/retry)", "a retry"],
  ["Try it: [a retry](lab:raft/retry)", undefined],
])("the link in “%s” is marked with %s", (text, subject) => {
  const links = withClass(readHtml(renderMarkdown(text, context)), "run-link");
  expect(links.map(({ attributes }) => attributes["data-invitation"])).toEqual([subject]);
});

it.each([
  ["[Try it: a retry](lab:raft/retry) and watch.", true],
  ["::: more Try it: two runs\nText.\n:::", true],
  ["Or [Try it: a retry](lab:raft/retry).", false],
  ["[Try it](https://example.org)", false],
  ["Try it on the kitty.", false],
  ["::: more Two runs\nText.\n:::", false],
])("whether the block “%s” is an invitation is %s", (text, isInvitation) => {
  expect(opensInvitation(parseMarkdown(text, context).tokens[0])).toBe(isInvitation);
});

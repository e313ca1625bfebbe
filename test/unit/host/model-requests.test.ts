// What the host lets a page send to a language model.
import { expect, it, vi } from "vitest";
import type { SessionEntry } from "../../../src/host/library/catalogue";
import { LanguageModels } from "../../../src/host/panels/paper/language-models";
import { answerRequest, type RequestParts, tagged } from "../../../src/reading/ask/request";
import { fake } from "../../stand-in/fake";
import { scriptedModel } from "../../stand-in/language-models";
import { world } from "../../stand-in/vscode";
import { parse, sessionText } from "../reading/session/session-text";

vi.mock("vscode", () => import("../../stand-in/vscode"));

const own = "Our ferry company lost its ledger during the spring outage.";
const quoted = "A lease that has run out is no lock, whoever still holds it.";
const { session } = parse(sessionText({}, `We met twice. ${own}\n\n> ${quoted}\n`));

function open(origin: SessionEntry["origin"] = "workspace", fileName = session.fileName) {
  const model = scriptedModel(["Because."]);
  world.languageModels = [model];
  const id = `${model.vendor}/${model.id}`;
  const entry = fake<SessionEntry>({ origin, session, season: fake({ sessions: [{ ...session, fileName }] }) });
  const handlers = new LanguageModels(fake({ get: () => id }), () => entry).handlers();
  const send = async (parts: Partial<RequestParts>, more = ""): Promise<boolean> => {
    const usual = { title: "Leases", menu: [], commentary: [], passage: "", earlier: [], question: "Why?" };
    const text = `${answerRequest({ ...usual, ...parts })?.text}\n\n${more}`;
    await Promise.resolve(handlers.askModel({ paper: "p", id, text })).catch(({ message }: Error) =>
      expect(message).toContain("Nothing was sent"),
    );
    return model.requests.includes(text);
  };
  return { handlers, send };
}

it.each<[string, Partial<RequestParts>]>([
  ["the session's prose as commentary", { commentary: [{ title: "Ours", text: own }] }],
  ["the session's prose as its passage", { passage: own }],
  ["a call's address", { question: "Why did https://zoom.us/j/123456789?pwd=abc drop us?" }],
  ["a label", { question: "Why did we lose the ledger? (confidential)" }],
  ["a comment in a drafted remark", { draft: { title: "Why?", text: "Because. %%Ann disagrees%%" } }],
])("a request with %s never reaches the model", async (_, parts) => expect(await open().send(parts)).toBe(false));

it("a paper is sent whatever it prints, even if the session quotes it", async () =>
  expect(await open().send({ passage: quoted }, tagged("paper", `${quoted} this.#private %% <!--`))).toBe(true));

it.each([
  ["a built-in guide", "built-in", undefined],
  ["a guide folder", "workspace", "guide.md"],
] as const)("the prose of %s is sent", async (_, origin, fileName) =>
  expect(await open(origin, fileName).send({ passage: own })).toBe(true),
);

it("the page learns whether a question is on the session's own prose, and whether it passes the gate", async () => {
  const { handlers } = open();
  const ask = (exact: string, body = "Why?") =>
    handlers.isPrivateQuestion({ body, target: { session: "", quote: { exact, prefix: "", suffix: "", start: 0 } } });
  expect(await ask("lost its ledger")).toMatchObject({ isPrivate: false, isOnOwnProse: true });
  expect(await ask("A leader sends heartbeats")).toMatchObject({ isPrivate: false, isOnOwnProse: false });
  expect(await ask("A leader sends heartbeats", "Why? (confidential)")).toMatchObject({ isPrivate: true });
});

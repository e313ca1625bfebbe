// What the host lets a page send to a language model.
import { expect, it, onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { LanguageModels } from "#programs/host/panels/paper/language-models";
import type { ReplyPiece } from "#reading/ask/conversation";
import { answerRequest, type RequestParts, tagged } from "#reading/ask/request";
import { fake } from "#test/support/stand-in/fake";
import { LanguageModelDataPart, scriptedModel } from "#test/support/stand-in/language-models";
import { world } from "#test/support/stand-in/vscode";
import { parse, sessionText } from "#test/reading/session/session-text";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const own = "Our ferry company lost its ledger during the spring outage.";
const quoted = "A lease that has run out is no lock, whoever still holds it.";
const { session } = parse(sessionText({}, `We met twice. ${own}\n\n> ${quoted}\n`));

function open(
  origin: SessionEntry["origin"] = "workspace",
  fileName = session.fileName,
  model = scriptedModel(["Because."]),
) {
  world.languageModels = [model];
  const id = `${model.vendor}/${model.id}`;
  const stored = new Map<string, unknown>([["idsrg.allowedModel p", id]]);
  const state = {
    get: (key: string) => stored.get(key),
    update: async (key: string, value: unknown) => void stored.set(key, value),
  };
  const entry = fake<SessionEntry>({ origin, session, season: fake({ sessions: [{ ...session, fileName }] }) });
  const page = { pieces: [] as ReplyPiece[], isWanted: true };
  const request = async (_: string, { piece }: { piece: ReplyPiece }) => (
    page.pieces.push(piece),
    { isWanted: page.isWanted }
  );
  const handlers = new LanguageModels(state as never, {
    entry: () => entry,
    link: () => ({ request }) as never,
  }).handlers();
  const ask = async (text = "Why?", paper = "p") =>
    handlers.askModel({ reply: "r", paper, id, messages: [{ role: "user", text }] });
  const send = async (parts: Partial<RequestParts>, more = ""): Promise<boolean> => {
    const usual = { title: "Leases", menu: [], related: [], passage: "", crops: [], earlier: [], question: "Why?" };
    const text = `${answerRequest({ ...usual, ...parts }, { room: Infinity, takesPictures: false })?.text}\n\n${more}`;
    await ask(text).catch(({ message }: Error) => expect(message).toContain("Nothing was sent"));
    return model.requests.includes(text);
  };
  const ended = () => vi.waitUntil(() => page.pieces.at(-1)?.end);
  return { handlers, model, page, ask, send, ended };
}

it.each<[string, Partial<RequestParts>]>([
  ["the session's prose as a related text", { related: [{ title: "Ours", text: own }] }],
  ["the session's prose as its passage", { passage: own }],
  ["a call's address", { question: "Why did https://zoom.us/j/123456789?pwd=abc drop us?" }],
  ["a label", { question: "Why did we lose the ledger? (confidential)" }],
  ["a comment in a drafted remark", { remark: { title: "Why?", text: "Because. %%Ann disagrees%%" } }],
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

it("a question is private if only the session's private text names its reading", async () => {
  const isPrivateIn = async (publicVersion: typeof session): Promise<boolean> => {
    const entry = fake<SessionEntry>({ origin: "built-in", session: { ...session, publicVersion } });
    const handlers = new LanguageModels(fake({}), { entry: () => entry, link: () => fake({}) }).handlers();
    return (await handlers.isPrivateQuestion({ body: "Why?", target: { session: "" }, reading: "one" })).isPrivate;
  };
  expect([await isPrivateIn(session), await isPrivateIn({ ...session, readings: [] })]).toEqual([false, true]);
});

it("nothing is sent for a paper without consent, or after a Stop that overtakes its request", async () => {
  const { handlers, model, ask } = open();
  await expect(ask("Why?", "other")).rejects.toThrow("have not agreed");
  await Promise.all([ask(), handlers.stopReply({ reply: "r" })]);
  expect(model.requests).toEqual([]);
});

it("a reply that no page is waiting for is cancelled", async () => {
  const { model, page, ask } = open("workspace", undefined, scriptedModel([["Half", new Promise(() => {})]]));
  page.isWanted = false;
  await ask();
  await expect.poll(() => model.tokens[0]?.isCancellationRequested).toBe(true);
});

const copilot = (id: string, name: string, vendor = "copilot") => scriptedModel([], { id, name, vendor });

it("only the models that answer are listed, once each", async () => {
  const { handlers } = open();
  world.languageModels = [
    copilot("auto", "Auto"),
    copilot("copilot-utility", "Mini"),
    copilot("mini", "Mini"),
    copilot("mini-2026", "Mini"),
    copilot("copilot-dictation-cleanup-nano", "Nano"),
    copilot("mini", "Mini", "copilotcli"),
    copilot("large", "Large", "claude-code"),
    copilot("mini", "Mini", "ollama"),
  ];
  const { models } = await handlers.languageModels({ paper: "p" });
  expect(models.map(({ id }) => id)).toEqual(["copilot/auto", "copilot/mini", "ollama/mini"]);
});

it("without a model, the page learns whether signing in or a setting would help", async () => {
  const { handlers } = open();
  const obstacle = async () => (await handlers.languageModels({ paper: "p" })).obstacle;
  onTestFinished(() => void Object.assign(world, { settings: {}, commands: [] }));
  world.languageModels = [];
  expect(await obstacle()).toBeUndefined();
  world.commands = ["workbench.action.chat.triggerSetup"];
  expect(await obstacle()).toBe("signedOut");
  world.settings["chat.disableAIFeatures"] = true;
  expect(await obstacle()).toBe("turnedOff");
});

it("Auto's reply names the model that wrote it, if Copilot reveals that", async () => {
  const marker = new LanguageModelDataPart(new TextEncoder().encode(String.raw`mini\resp_1`), "stateful_marker");
  const auto = scriptedModel([["Be", "cause.", marker]], { id: "auto", name: "Auto", vendor: "copilot" });
  const { page, ask, ended } = open("workspace", undefined, auto);
  world.languageModels = [auto, copilot("mini", "Mini")];
  await ask();
  expect([await ended(), page.pieces.map(({ text }) => text).join("")]).toEqual([{ model: "Mini" }, "Because."]);
});

it.each([
  ["Because.", "stand-in/oracle"],
  ["", undefined],
])("after the reply %j, the model that is remembered is %s", async (reply, last) => {
  const { handlers, ask, ended } = open("workspace", undefined, scriptedModel([reply]));
  await ask();
  await ended();
  expect((await handlers.languageModels({ paper: "p" })).last).toBe(last);
});

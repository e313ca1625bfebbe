// Language models for tests, which behave as Copilot's source does. They exist only while the home directory has the
// file model/script.json, as Copilot's do while the user is signed in. It gives Oracle's `maxInputTokens`, its `reply`,
// and how that reply ends. `replies` has other replies, by words of their requests. Each request is appended to
// model/requests.txt, and its picture goes to model/picture.png.
const { appendFileSync, existsSync, readFileSync, unwatchFile, watchFile, writeFileSync } = require("node:fs");
const { homedir } = require("node:os");
const { join } = require("node:path");
const { setTimeout: sleep } = require("node:timers/promises");
const vscode = require("vscode");

const scriptFile = join(homedir(), "model/script.json");
const readScript = () => JSON.parse(readFileSync(scriptFile, "utf8"));
const record = (text) => appendFileSync(join(homedir(), "model/requests.txt"), `${text}\n`);

const failures = {
  filtered: () => new Error("Response got filtered."),
  tooLong: () => new Error("Response too long."),
  unsupported: () => new Error('Request Failed: 400 {"error":{"message":"Unsupported.","code":"model_not_supported"}}'),
  blocked: () => vscode.LanguageModelError.Blocked("The extension has been blocked due to making too many requests."),
  rateLimited: () => vscode.LanguageModelError.RateLimited("429"),
  denied: () => vscode.LanguageModelError.NoPermissions(),
  quota: () => Object.assign(new vscode.LanguageModelError("Monthly limit reached."), { name: "ChatQuotaExceeded" }),
  cancelled: () => new vscode.CancellationError(),
};

function listModels(names) {
  if (!existsSync(scriptFile)) return [];
  const { maxInputTokens = 128_000 } = readScript();
  const limits = { version: "1", maxInputTokens, maxOutputTokens: 4000, capabilities: { imageInput: true } };
  return Object.entries(names).map(([id, name]) => ({ id, name, family: id, ...limits }));
}

async function respond(model, messages, _options, progress, token) {
  const { reply: usual, replies = {}, ending } = readScript();
  const parts = messages.flatMap(({ content }) => content);
  const text = parts.flatMap(({ value }) => value ?? []).join("\n");
  const pictures = parts.filter(({ mimeType }) => mimeType?.startsWith("image/"));
  if (text.length / 4 > model.maxInputTokens) throw new Error("Message exceeds token limit.");
  if (pictures.length > 1) throw new Error("Too many images in request.");
  record(text);
  const reply = Object.entries(replies).find(([words]) => text.includes(words))?.[1] ?? usual;
  for (const { data } of pictures) writeFileSync(join(homedir(), "model/picture.png"), data);
  for (const piece of reply.match(/[^]{1,20}/g) ?? []) {
    progress.report(new vscode.LanguageModelTextPart(piece));
    await sleep(10);
  }
  // The editor drops any text that it has yet to deliver when a provider throws.
  if (ending === "tooLong") await sleep(1000);
  if (ending === "never")
    await new Promise((resume) => token.onCancellationRequested(resume)).then(() => record("[cancelled]"));
  else if (ending) throw failures[ending]();
  else progress.report(new vscode.LanguageModelDataPart(Buffer.from(String.raw`oracle\resp`), "stateful_marker"));
}

exports.activate = ({ subscriptions }) => {
  const changes = new vscode.EventEmitter();
  watchFile(scriptFile, { interval: 200 }, () => changes.fire());
  const register = (vendor, names, provideLanguageModelChatResponse) =>
    vscode.lm.registerLanguageModelChatProvider(vendor, {
      onDidChangeLanguageModelChatInformation: changes.event,
      provideLanguageModelChatInformation: () => listModels(names),
      provideTokenCount: async (_model, text) => Math.ceil(JSON.stringify(text).length / 4),
      provideLanguageModelChatResponse,
    });
  subscriptions.push(
    register("copilot", { auto: "Auto", oracle: "Oracle", "copilot-utility": "Oracle" }, respond),
    register("copilotcli", { oracle: "Oracle" }, async () => {}),
    { dispose: () => unwatchFile(scriptFile) },
  );
};

// Extracts the host's strings into l10n/bundle.l10n.json. Translations go next to it, such as bundle.l10n.de.json.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { root } from "../project.mjs";

export function writeL10nBundle() {
  const host = resolve(root, "src/programs/host");
  const files = readdirSync(host, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".ts"));
  const strings = files.flatMap((name) => localisableStrings(readFileSync(resolve(host, name), "utf8"), name));
  const bundle = Object.fromEntries([...new Set(strings)].toSorted().map((text) => [text, text]));
  mkdirSync(resolve(root, "l10n"), { recursive: true });
  writeFileSync(resolve(root, "l10n/bundle.l10n.json"), `${JSON.stringify(bundle, null, 2)}\n`);
}

/**
 * Returns the strings passed to `l10n.t`. VS Code looks translations up by the English text, so each must be a literal.
 * Any other call throws, which is why this does not use `@vscode/l10n-dev`: a query for literals would skip that call.
 */
export function localisableStrings(source, name) {
  const strings = [...source.matchAll(/l10n\.t\(\s*"((?:[^"\\]|\\.)*)"/g)].map(([, text]) => JSON.parse(`"${text}"`));
  const calls = source.match(/l10n\.t\(/g) ?? [];
  if (strings.length !== calls.length) throw new Error(`${name}: l10n.t takes a string literal in double quotes.`);
  return strings;
}

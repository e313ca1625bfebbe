// Splits code into tokens to colour, with highlight.js. This is a bundle of its own, which is loaded on demand.
import type { LanguageFn, Mode } from "highlight.js";
import hljs from "highlight.js/lib/core";
import bash from "highlight.js/lib/languages/bash";
import c from "highlight.js/lib/languages/c";
import clojure from "highlight.js/lib/languages/clojure";
import cpp from "highlight.js/lib/languages/cpp";
import csharp from "highlight.js/lib/languages/csharp";
import dart from "highlight.js/lib/languages/dart";
import diff from "highlight.js/lib/languages/diff";
import elixir from "highlight.js/lib/languages/elixir";
import erlang from "highlight.js/lib/languages/erlang";
import go from "highlight.js/lib/languages/go";
import haskell from "highlight.js/lib/languages/haskell";
import ini from "highlight.js/lib/languages/ini";
import java from "highlight.js/lib/languages/java";
import javascript from "highlight.js/lib/languages/javascript";
import json from "highlight.js/lib/languages/json";
import kotlin from "highlight.js/lib/languages/kotlin";
import lua from "highlight.js/lib/languages/lua";
import ocaml from "highlight.js/lib/languages/ocaml";
import php from "highlight.js/lib/languages/php";
import plaintext from "highlight.js/lib/languages/plaintext";
import protobufWithoutStreams from "highlight.js/lib/languages/protobuf";
import python from "highlight.js/lib/languages/python";
import ruby from "highlight.js/lib/languages/ruby";
import rust from "highlight.js/lib/languages/rust";
import scala from "highlight.js/lib/languages/scala";
import shell from "highlight.js/lib/languages/shell";
import sql from "highlight.js/lib/languages/sql";
import typescript from "highlight.js/lib/languages/typescript";
import xml from "highlight.js/lib/languages/xml";
import yaml from "highlight.js/lib/languages/yaml";

export interface CodeToken {
  readonly text: string;
  readonly kind: "comment" | "string" | "keyword" | "literal" | "call" | "plain";
}

/** The library's grammar lacks `stream`, the one word in which gRPC's four kinds of call differ. */
const protobuf: LanguageFn = (api) => {
  const { contains, ...grammar } = protobufWithoutStreams(api);
  const withStreams = (mode: Mode): Mode =>
    mode.beginKeywords === "rpc" ? { ...mode, keywords: "rpc returns stream" } : mode;
  return { ...grammar, contains: contains.map(withStreams) };
};

const grammars = [
  { bash, c, clojure, cpp, csharp, dart, diff, elixir, erlang, go, haskell, ini, java, javascript, json },
  { kotlin, lua, ocaml, php, plaintext, protobuf, python, ruby, rust, scala, shell, sql, typescript, xml, yaml },
].flatMap((group) => Object.entries(group));
for (const [name, grammar] of grammars) hljs.registerLanguage(name, grammar);
/** Labels that Pygments and Prism use, and the library lacks. */
const aliases = { python: ["python3", "ipython3"], sql: ["postgresql", "mysql"], protobuf: ["proto3"] };
for (const [languageName, labels] of Object.entries(aliases)) hljs.registerAliases(labels, { languageName });

/** The other grammars find something in almost any text, such as a log or a diagram. */
const guessable = ["c", "cpp", "go", "java", "javascript", "json", "protobuf", "python", "rust", "sql"];
/** A guess reads this many characters, and needs this score. */
const guess = { length: 1500, relevanceMin: 5 };
/** A grammar's time may grow with the square of these lengths, so anything longer stays plain. */
const lengthMax = { code: 30_000, line: 1000 };

/** What site generators call a listing that its author has not labelled. */
const unlabelled = new Set(["", "default", "fallback", "auto", "undefined", "null"]);

/** Returns the language that `label` names, or a guess if there is no label. In case of doubt, it is "plaintext". */
export function languageOf(code: string, label = ""): string {
  if (!unlabelled.has(label)) return hljs.getLanguage(label) ? label : "plaintext";
  const { language, relevance } = hljs.highlightAuto(code.slice(0, guess.length), guessable);
  return language !== undefined && relevance >= guess.relevanceMin ? language : "plaintext";
}

/** By the first part of highlight.js's scope. Any other scope is plain. */
const kinds = new Map<string, CodeToken["kind"]>([
  ...["comment", "doctag", "addition"].map((scope) => [scope, "comment"] as const),
  ...["string", "regexp", "char", "deletion"].map((scope) => [scope, "string"] as const),
  ...["keyword", "meta", "name"].map((scope) => [scope, "keyword"] as const),
  ...["number", "literal", "symbol", "type", "attr"].map((scope) => [scope, "literal"] as const),
  ...["title", "section", "built_in"].map((scope) => [scope, "call"] as const),
]);
const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', "#x27": "'" };

/** Returns tokens whose texts add up to the code. `label` is as for `languageOf`. */
export function codeTokens(code: string, label?: string): readonly CodeToken[] {
  if (code.length > lengthMax.code || code.split("\n").some(({ length }) => length > lengthMax.line))
    return [{ text: code, kind: "plain" }];
  const { value } = hljs.highlight(code, { language: languageOf(code, label), ignoreIllegals: true });
  const open: CodeToken["kind"][] = [];
  const tokens: CodeToken[] = [];
  // The library's only public output is HTML, which consists of spans and escaped text.
  for (const [part, scope] of value.matchAll(/<span class="(?:hljs-)?(\w*)[^>]*>|<\/span>|[^<]+/g)) {
    if (scope !== undefined) open.push(kinds.get(scope) ?? "plain");
    else if (part === "</span>") open.pop();
    else {
      const text = part.replaceAll(/&([#\w]+);/g, (whole, name: string) => entities[name] ?? whole);
      tokens.push({ text, kind: open.at(-1) ?? "plain" });
    }
  }
  return tokens;
}

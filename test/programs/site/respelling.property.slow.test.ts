// What stops a way out, and what Move Private Text then takes, depends on what a document shows, not on how its links,
// pictures and code are spelled.
import * as fc from "fast-check";
import Markdown from "markdown-it";
import { expect, it } from "vitest";
import { passesGate } from "#reading/publishing/gate";
import { isSecret, wordsIn } from "#test/support/random-markdown";
import { afterScriptMove } from "./script-move";

/** Writes inlines in the spellings that `choices` select. Without choices, it writes the plainest. */
class Speller {
  readonly definitions: string[] = [];
  readonly #choices: readonly number[];
  #chosen = 0;
  #words = 0;
  #references = 0;
  isFilePrivate = false;

  constructor(choices: readonly number[]) {
    this.#choices = choices;
  }

  oneOf<T>(...options: T[]): T {
    return options[(this.#choices[this.#chosen++ % this.#choices.length] ?? 0) % options.length]!;
  }

  secret = (): string => `qq${++this.#words}qq`;
  open = (): string => (this.isFilePrivate ? this.secret() : `zz${++this.#words}zz`);

  /** `wrap` is the white space that the link's place allows. */
  link(words: string, href: string, wrap = "\n"): string {
    const label = words + this.oneOf("", " [2]", " \\]", " `]`", " (a)", `${wrap}b`, " &amp; c");
    const target = this.oneOf(
      href.replaceAll(" ", "%20"),
      `<${href}>`,
      href.replaceAll(" ", "%20").replace(/[(#)_]/g, "\\$&"),
      href.replaceAll(" ", "&#32;").replace(/^#/, "&num;"),
    );
    const title = this.oneOf("", ' "a (b)"', " 'a)'", " (a)", ' "a \\" ]"', `${wrap}"a"`);
    const form = this.oneOf("inline", "padded", "full", "collapsed", "shortcut");
    if (form === "inline" || form === "padded") return `[${label}](${form === "padded" ? " " : ""}${target}${title})`;
    const name = `${form === "full" ? "name" : words} ${++this.#references}`;
    this.definitions.push(`[${name}]: ${target}${title}`);
    return form === "full" ? `[${label}][${name.toUpperCase()}]` : `[${name}]${form === "collapsed" ? "[]" : ""}`;
  }

  picture(word: () => string): string {
    const picture = `!${this.link(word(), `${word()}${this.oneOf("", " (1)", "_[a]", "((é))", "'s")}.png`)}`;
    return this.oneOf(picture, picture, `[${picture}](big(1).png "a)")`);
  }

  /** Text whose backticks do not pair up line by line. */
  decoy = (): string =>
    this.oneOf("`a`", "`a\nb`", "\\`", "`` ` ``", "$`a`$", '[a](b.md "`")', "<https://a.example/`>");
}

type Part = (speller: Speller) => string;

function linkToPrivateHeading(place: (link: (wrap?: string) => string, speller: Speller) => string): Part {
  return (s) => {
    const [first, second] = [s.secret(), s.secret()];
    const text = place((wrap) => s.link(`${first} ${second}`, `#${first}-${second}`, wrap), s);
    const title = s.oneOf(" ", " &amp; ", " \\* ", " <!-- a --> ", " [](a_(b)c.md) ");
    return `${text}\n\n### ${first}${title}${second} #private\n\n${s.secret()}`;
  };
}

const parts: readonly Part[] = [
  (s) => `${s.open()} ${s.link(s.open(), `${s.open()}.md`)}.\n\n${s.picture(s.open)}`,
  (s) => `- ${s.secret()}. #private\n\n${s.picture(s.secret)}\n\n${s.secret()}.`,
  (s) => `### Mine\n\n${s.picture(s.secret)} ${s.picture(s.secret)}\n\n${s.secret()}. #private`,
  (s) => `### Mine\n\n${s.picture(s.secret)} #private\n\n*${s.secret()} ${s.link(s.secret(), "a_b.md")}*`,
  (s) => `${s.open()} ${s.decoy()} %% ${s.secret()} ${s.picture(s.secret)} %% \`${s.open()}\`.`,
  (s) => `${s.open()} ${s.decoy()} \`%%\n${s.open()} <!-- private -->\`.\n\n${s.open()}.`,
  (s) => `${s.secret()} ${s.decoy()} #private/start \`a\`.\n\n${s.secret()}.\n\n${s.secret()}.\n\n#private/end`,
  (s) => `| a | b |\n|-|-|\n| ${s.oneOf("a", "`")} | ${s.open()} %%${s.secret()}%% \`a\` |`,
  (s) =>
    `### Mine\n\n> ${s.link(s.secret(), "lab:paxos/a#b", "\n> ")} #private\n\n### Next\n\n${s.secret()}.\n\n### Ours\n\n> ${s.link(s.open(), "lab:paxos/a", " ")}`,
  linkToPrivateHeading((link, s) => `${s.open()} ${s.decoy()} ${link()} \`a\`.`),
  linkToPrivateHeading((link, s) => `> - ${s.open()} ${link(" ")}`),
  linkToPrivateHeading((link, s) => `| a | b |\n|-|-|\n| ${s.oneOf("a", "`")} | ${link(" ")} \`a\` |`),
  linkToPrivateHeading((link, s) => `::: more ${s.open()} ${link(" ")}\n${s.open()}\n:::`),
];

/** The ways in which a file starts. All but the first make it private. */
const heads: readonly Part[] = [
  (s) => s.picture(s.open),
  (s) => `${s.picture(s.open)}\n\n#private`,
  (s) =>
    `${s.picture(s.open)}\n\n${s.oneOf(false, true) ? s.definitions.splice(0).join("\n") : ""}\n\n# Title #private`,
  (s) => `# Title\n\n${s.link("Home", "index (1).md")} ${s.link("Club", "club.md")}\n\n#club #private`,
];

function write(head: number, chosen: readonly number[], choices: readonly number[]): string {
  const s = Object.assign(new Speller(choices), { isFilePrivate: head > 0 });
  const blocks = [heads[head]!(s), ...chosen.flatMap((part) => ["## Part", `${s.open()}.`, parts[part]!(s)])];
  const definitions = s.definitions.map((definition) => definition.replace("\n> ", "\n"));
  return `${[...blocks, "## End", ...definitions].join("\n\n")}\n`.replaceAll("\n", s.oneOf("\n", "\r\n"));
}

const documents = fc.record({
  head: fc.constantFrom(0, 0, 0, 0, 1, 2, 3),
  chosen: fc.array(fc.constantFrom(...parts.keys()), { minLength: 1, maxLength: 3 }),
  choices: fc.array(fc.noBias(fc.nat(419)), { minLength: 23, maxLength: 23 }),
});

const md = new Markdown();
const picturesIn = (text: string): readonly string[] => wordsIn(String(md.render(text).match(/<img src="[^"]*/g)));

const options = { numRuns: Number(process.env["FUZZ_RUNS"] ?? 200) };

it("stops at the same documents in every spelling", () =>
  fc.assert(
    fc.property(documents, ({ head, chosen, choices }) => {
      const respelled = write(head, chosen.slice(0, 1), choices);
      expect(passesGate(respelled), respelled).toBe(!wordsIn(respelled).some(isSecret));
    }),
    options,
  ));

it("a script leaves a stop or no private word, and every public one, in every spelling", () =>
  fc.assert(
    fc.property(documents, ({ head, chosen, choices }) => {
      const [plain, respelled] = [write(head, chosen, []), write(head, chosen, choices)];
      expect(picturesIn(respelled), respelled).toEqual(picturesIn(plain));
      const open = wordsIn(plain).filter((word) => !isSecret(word));
      const { text, stops } = afterScriptMove(respelled);
      expect(
        wordsIn(text).filter((word) => !stops || !isSecret(word)),
        respelled,
      ).toEqual(open);
    }),
    options,
  ));

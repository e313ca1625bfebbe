// Plays random Git commands between moves and publications, in a repository that 0.14.0 has been used in.
import { rmSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { session } from "./club-folder";
import { movedSeason, organiserWith, secretsIn, textsUnder } from "./organiser";

type Organiser = ReturnType<typeof organiserWith>;

/** Each of these writes a new private word, and ends with a command of ours. */
const writings = {
  async move({ read, write, run }: Organiser, word: string) {
    write("2-tides.md", `${read("2-tides.md")}\n- Public\n- ${word} #private\n`);
    await run("--move-private");
  },
  async minutes({ write, run }: Organiser, word: string, step: number) {
    write(`members-only/minutes/${step}-later.md`, `## Minutes\n\n- ${word}\n`);
    await run("--move-private");
  },
  async privateSession({ write, publish }: Organiser, word: string, step: number) {
    const text = session(1, `![Plan](plan-${step}.svg) ${word}`).replace("s1\nnumber: 1", `p${step}\nprivate: true`);
    write(`${step}-ours.md`, text);
    write(`plan-${step}.svg`, `<svg>${word}Picture</svg>`);
    expect(secretsIn(await publish())).toEqual([]);
  },
};

const commands = [
  "switch main",
  "switch before-the-move",
  "switch --detach HEAD~",
  "stash",
  "stash --include-untracked",
  "stash pop",
  "clean -df",
  "clean -xdf",
];

const stepCount = 24;
const steps = fc.array(fc.constantFrom(...commands, ...Object.keys(writings), "commit", "commit", "commit", "clone"), {
  minLength: stepCount,
  maxLength: stepCount,
});

it.each([1, 2, 3])("keeps private text with seed %i", async (seed) => {
  const [sequence = []] = await fc.sample(steps, { seed, numRuns: 1 });
  const isPublic = ([name]: [string, string]): boolean => /^(?:season|[12]-\w+)\.md$/.test(name);
  const organiser = organiserWith(Object.fromEntries(Object.entries(movedSeason).filter(isPublic)));
  const { folder, git, commit, write, publish, run } = organiser;
  commit();
  git("branch", "before-the-move");
  for (const [name, text] of Object.entries(movedSeason)) write(name, text);
  rmSync(join(folder, "../../site"), { recursive: true });
  git("add", "sessions/club/members-only/.gitignore");
  git("commit", "-m", "Move");
  await publish();

  const written = [...secretsIn(movedSeason)];
  for (const [at, step] of sequence.entries()) {
    const writing = Object.entries(writings).find(([name]) => name === step)?.[1];
    if (writing) {
      written.push(`SECRET${at}x`, ...(step === "privateSession" ? [`SECRET${at}xPicture`] : []));
      await writing(organiser, `SECRET${at}x`, at + 10);
    } else if (step === "commit") commit();
    else if (step === "clone") {
      const site = await publish();
      commit();
      expect(secretsIn(site)).toEqual([]);
      expect(await organiser.clone().publish(), sequence.join()).toEqual(site);
    } else git(...step.split(" "));
    // The organiser gives up on a stash that conflicts.
    if (git("ls-files", "--unmerged") !== "") git("reset", "--hard");
  }
  commit();
  expect(secretsIn(organiser.history()), sequence.join()).toEqual([]);
  await run("--restore");
  expect(secretsIn(textsUnder(folder)), sequence.join()).toEqual(written.toSorted());
});

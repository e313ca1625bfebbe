// Proofreads a guide against its own runs. A group's own simulation is code, so its subjects are played in the isolated
// process (`isolated-command.ts`).
import { setImmediate } from "node:timers/promises";
import { errorMessage } from "#base/errors";
import { uniqueBy } from "#base/maps";
import { joinList, plural } from "#base/text";
import type { OwnRemarks } from "#reading/remarks/remarks-problems";
import type { GuideScenes, Scene } from "#reading/model/scene";
import type { FileProblem } from "#reading/model/problem";
import type { LabRegistry, Session } from "#reading/model/session";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { UsageError } from "../arguments";
import { proofsCommand, runIsolated } from "../run-isolated";
import { withUserPath } from "../user-lab";
import { castBlockProblems, castProblems } from "./cast-faults";
import { emptyProof, error, type Frames, type Proof } from "#programs/proofs/proof";
import { playGuide, proofOf } from "./proof-of";
import { remarkSubjects } from "./remark-subjects";
import { stillProof } from "./still-proof";
import { type Subject, subjectsOf } from "./subjects";
import { watchProof } from "./watch-faults";

export interface Proofs {
  readonly title: string;
  readonly rows: readonly (Subject & Proof)[];
  /** The faults of the rows, and those of the guide as a whole. */
  readonly problems: readonly FileProblem[];
}

interface Guide {
  /** Holds the guide's file and its images. */
  readonly folder: string;
  readonly session: Session;
  readonly source: string;
  readonly registry: LabRegistry;
  /** The path of each of the group's own simulations, by id. */
  readonly labFiles: ReadonlyMap<string, string>;
  readonly remarks?: readonly OwnRemarks[];
}

interface Options {
  readonly frames: Frames;
  /** Keeps the subjects that one of these selects: part of an id, "40-90", "remarks" or "remarks:40-90". */
  readonly only?: readonly string[] | undefined;
  /** Stops after the current subject, and ends the process of a group's own simulation. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: () => Promise<void>;
}

/** The input of the isolated process. */
export interface ProofsRequest {
  readonly guide: GuideScenes;
  /** The id under which the guide knows the simulation. */
  readonly lab: string;
  readonly subjects: readonly Subject[];
  readonly frames: Frames;
}

export async function proofread(file: Guide, options: Options): Promise<Proofs> {
  const { session, source, registry, remarks = [] } = file;
  const { only = [] } = options;
  const { subjects, problems: unclaimed } = subjectsOf(session, source, registry);
  const texts = [
    {
      guide: { scenes: session.scenes, casts: session.casts },
      subjects,
      problemsOf: (rows: Proofs["rows"]) => [...castProblems(session, rows), ...unclaimed],
    },
    ...remarks.map((own) => ({
      guide: { scenes: own.remarks.map(({ scene }) => scene), casts: own.casts },
      subjects: remarkSubjects(own),
      problemsOf: (rows: Proofs["rows"]) =>
        castBlockProblems({ ...own, body: own.source, bodyLine: 0 }, rows).map((each) => ({ ...each, file: own.file })),
    })),
  ];
  const selected = select(
    texts.flatMap((text) => text.subjects),
    only,
  );
  const rows: (Subject & Proof)[] = [];
  const problems: FileProblem[] = [];
  for (const text of texts) {
    const own = await playSubjects(
      text.guide,
      text.subjects.filter((each) => selected.includes(each)),
      file,
      options,
    );
    const faults = own.flatMap(({ line, file: path, faults: found }) =>
      found.map((fault) => ({ ...fault, line: fault.line ?? line, ...(path !== undefined && { file: path }) })),
    );
    rows.push(...own);
    problems.push(...withoutRepeats([...faults, ...(only.length === 0 ? text.problemsOf(own) : [])]));
  }
  return { title: session.title, rows, problems };
}

async function playSubjects(
  guide: GuideScenes,
  subjects: readonly Subject[],
  { labFiles, folder }: Guide,
  { frames, signal, onProgress }: Options,
): Promise<Proofs["rows"]> {
  const proofs = new Map<Subject, Proof>();
  for (const [lab, path] of labFiles) {
    const own = subjects.filter((subject) => subject.lab === lab);
    const results = own.length > 0 ? await proofsOfFile(path, { guide, lab, subjects: own, frames }, signal) : [];
    for (const [at, subject] of own.entries()) proofs.set(subject, results[at] ?? emptyProof);
  }
  const played = playGuide(guide);
  const rows: (Subject & Proof)[] = [];
  for (const subject of subjects) {
    // Yield to the event loop, so that a cancellation can arrive.
    await Promise.all([setImmediate(undefined, signal && { signal }), onProgress?.()]);
    const scene = subject.kind === "scene" || subject.kind === "remark" ? guide.scenes[subject.scene] : undefined;
    const still = scene && (await stillProof(scene, folder, frames));
    const proof = still && subject.kind === "remark" ? asRemarkProof(still, scene, subject) : still;
    rows.push({ ...subject, ...(proof ?? proofs.get(subject) ?? proofOf(played, subject, frames)) });
  }
  return rows;
}

/** A remark without a picture of its own has no values and no run to quote. */
function asRemarkProof(still: Proof, { cue, headline }: Scene, subject: Subject): Proof {
  const quoted = subject.quoted.map(({ words }) => error(`There is no run beside “${words}”.`));
  const faults = [...watchProof(subject, () => []).faults, ...quoted];
  if (cue.kind !== "title") return { ...still, faults };
  const borrowed =
    "A figure that it names, or else one that its passage cites, is shown unless it is already on screen.";
  return { panels: [], notes: [`${headline}: this remark has no picture of its own. ${borrowed}`], faults };
}

/** One mistake in a simulation can show in every scene, so each message is given once, with its other lines. */
function withoutRepeats(problems: readonly FileProblem[]): readonly FileProblem[] {
  const sorted = problems.toSorted((one, other) => one.line - other.line);
  return uniqueBy(sorted, ({ message }) => message).map((first) => {
    const repeats = sorted.filter(({ message, line }) => message === first.message && line !== first.line);
    const lines = [...new Set(repeats.map(({ line }) => String(line + 1)))];
    if (lines.length === 0) return first;
    return { ...first, message: `${first.message} Also on ${plural(lines.length, "line")} ${joinList(lines)}.` };
  });
}

/** Whether `words` are part of a subject's id, or name its lines, or its file of remarks and perhaps lines in that. */
function isSelected({ id, line, file }: Subject, words: string): boolean {
  const [, path, first, last = first] = /^(remarks(?:\/[^:]*)?(?=:\d|$))?:?(?:(\d+)(?:-(\d+))?)?$/.exec(words) ?? [];
  if (path === undefined && first === undefined) return id.includes(words);
  const isInFile = path === undefined ? file === undefined : file?.startsWith(path) === true;
  return isInFile && (first === undefined || (Number(first) <= line + 1 && line + 1 <= Number(last)));
}

function select(subjects: readonly Subject[], only: readonly string[]): readonly Subject[] {
  const unknown = only.find((words) => !subjects.some((subject) => isSelected(subject, words)));
  if (unknown !== undefined)
    throw new UsageError(`No scene, switch, link or question has "${unknown}" in its link, or starts on those lines.`);
  return subjects.filter((subject) => only.length === 0 || only.some((words) => isSelected(subject, words)));
}

/** Returns the JSON that a command prints for the simulation at `path`, or else the `failure` of its error message. */
export async function resultOfIsolated<Result>(
  command: string,
  path: string,
  input: unknown,
  failure: (message: string) => Result,
  signal?: AbortSignal,
): Promise<Result> {
  try {
    const options = { out: true, error: true, input, ...(signal && { signal }) };
    const { code, out, error: printed } = await runIsolated([command], path, options);
    // The simulation may have logged something before the result.
    return code === 0 ? (JSON.parse(out.trimEnd().split("\n").at(-1) ?? "") as Result) : failure(printed.trim());
  } catch (thrown) {
    if (signal?.aborted) throw thrown;
    return failure(errorMessage(thrown));
  }
}

/** A simulation that does not load is reported once, at its first subject. */
const proofsOfFile = (path: string, request: ProofsRequest, signal?: AbortSignal): Promise<readonly Proof[]> =>
  resultOfIsolated<readonly Proof[]>(
    proofsCommand,
    path,
    request,
    (message) => [{ ...emptyProof, hasFailedToLoad: true, faults: [error(message)] }],
    signal,
  );

/** Runs in the isolated process. Prints the proofs as one line of JSON, and returns the exit code. */
export function printProofs(own: UserLab, { guide, lab, subjects, frames }: ProofsRequest): number {
  const played = playGuide(guide, { ...own, id: lab });
  let hasThrown = false;
  const proofs = subjects.map((subject): Proof => {
    const proof = proofOf(played, subject, frames);
    // After an error in the user's code, a default picture is drawn instead.
    const thrown = hasThrown ? undefined : own.thrown();
    if (!thrown) return proof;
    hasThrown = true;
    const message = errorMessage(withUserPath(own.id, thrown));
    return { ...proof, faults: [...proof.faults, error(message)] };
  });
  console.log(`\n${JSON.stringify(proofs)}`);
  return 0;
}

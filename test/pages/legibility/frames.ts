// Lists the frames whose text is checked: every picture of the built-in guides, and of play in every protocol.
import { allSessions, type SessionEntry } from "#programs/host/library/catalogue";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { labs } from "#simulations/index";
import { type Casts, castsFor, labOf, type Scene, sceneOfFigure, sceneOfRun } from "#reading/model/scene";
import type { DiscussionPoint } from "#reading/model/session";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";

/** The scenes that are read together, such as a guide's. */
export interface Story {
  readonly scenes: readonly Scene[];
  readonly casts: readonly Casts[];
  /** For Discussion points, the session's page and its points, whose answers stand above their pictures. */
  readonly discussion?: { readonly html: string; readonly points: readonly DiscussionPoint[] };
}

export type Subject =
  /** With `rule`, one side of that switch of the scene. */
  | {
      readonly place: "guide" | "remark" | "discussion";
      readonly story: number;
      readonly scene: number;
      readonly rule?: number;
      readonly side?: "kept" | "broken";
    }
  | ({ readonly place: "player"; readonly lab: string; readonly casts: Casts } & (
      | { readonly challenge: string }
      | { readonly seed: number }
    ));

export type Frame = Subject & {
  /** Begins with the guide, the kind of frame and the simulation. */
  readonly name: string;
};

const SEEDS = [1, 2, 3, 4];

const sessions = allSessions(shippedCatalogue());
const guideOf = ({ seasonName, session }: SessionEntry): string => `${seasonName}/${session.id}`;

export const stories: Story[] = [];

function framesOf(guide: string, place: "guide" | "remark" | "discussion", told: Story): readonly Frame[] {
  const story = stories.push(told) - 1;
  return told.scenes.flatMap(({ id, cue, switches }, scene): readonly Frame[] => {
    const own = { name: `${guide} ${place} ${labOf(cue) ?? "drawing"} ${id}`, place, story, scene };
    const sides = switches.flatMap(({ lab, id: ruleId }, rule) =>
      (["kept", "broken"] as const).map((side) => ({
        ...own,
        name: `${guide} ${place}-switch ${lab} ${id} ${ruleId} ${side}`,
        rule,
        side,
      })),
    );
    return ["run", "turn", "figure"].includes(cue.kind) ? [own, ...sides] : sides;
  });
}

function sessionFrames(entry: SessionEntry): readonly Frame[] {
  const { points, check = [], readings } = entry.session;
  const guide = { scenes: entry.session.scenes, casts: entry.session.casts };
  const withCasts = (scenes: readonly Scene[], casts = guide): Story => ({
    scenes,
    casts: scenes.map(({ reading }) => castsFor(casts, reading)),
  });
  const questions = [
    ...points.flatMap(({ id, run }) => (run ? { ...sceneOfRun(run, "Our view"), id } : [])),
    ...points.flatMap(({ id, figure }) => (figure ? { ...sceneOfFigure(figure), id } : [])),
    ...check.flatMap(({ evidence }, at) =>
      evidence?.kind === "simulation" ? { ...sceneOfRun(evidence, "The situation"), id: `question-${at + 1}` } : [],
    ),
  ];
  return [
    ...framesOf(guideOf(entry), "guide", withCasts(guide.scenes)),
    ...framesOf(guideOf(entry), "discussion", { ...withCasts(questions), discussion: { html: entry.page(), points } }),
    ...readings.flatMap(({ id }) => {
      const { remarks, casts } = entry.remarks(id);
      const scenes = remarks.map(({ scene }) => scene);
      return framesOf(guideOf(entry), "remark", withCasts(scenes, { scenes, casts }));
    }),
  ];
}

/** A protocol is played with the cast of the first guide that shows it. */
const playFrames = labs.flatMap((lab): readonly Frame[] => {
  const entry = sessions.find(({ session }) => session.scenes.some(({ cue }) => labOf(cue) === lab.id));
  const guide = entry ? guideOf(entry) : "no-guide";
  const player = { place: "player", lab: lab.id, casts: entry?.session.casts ?? {} } as const;
  return [
    ...listedChallenges(lab).map(({ id }) => ({ ...player, name: `${guide} win ${lab.id} ${id}`, challenge: id })),
    ...SEEDS.map((seed) => ({ ...player, name: `${guide} play ${lab.id} ${seed}`, seed })),
  ];
});

export const allFrames: readonly Frame[] = [...sessions.flatMap(sessionFrames), ...playFrames];

/** Whether a frame belongs to Summer 2021 or to Raft, where no fault is allowed. */
export const isFlagship = ({ name }: Frame): boolean => /^(summer-2021\/|classics\/raft )/.test(name);

// A run in the pane. Its type is derived from the schema by which a tab stores it, so that a reload loses no field.
import * as z from "zod/mini";
import { labTarget, savedLabSchema } from "#programs/wire/run";

const text = z.optional(z.string());

const passageSchema = z.object({
  /** Unique within the session. */
  id: z.string(),
  /** A short name, such as "§5.5". */
  name: text,
  /** The title of whatever the pane shows for it. */
  title: text,
  /** The id of the reading that it is about, if the session has several guides. */
  reading: text,
  /** The id of the protocol's vocabulary that the text uses. */
  vocabulary: text,
  /** The names in its picture, if they are not the guide's. */
  casts: labTarget.shape.casts,
});

/** A stretch of text with one picture: a scene of the guide, a section of the paper, or a discussion point. */
export type PanePassage = Readonly<z.infer<typeof passageSchema>>;

export const savedRunSchema = z.object({
  /** The Unix time at which it began, in milliseconds. */
  id: z.number(),
  target: labTarget,
  /** The id of the proposal with which it opens. */
  proposal: text,
  /** Whether it opens with the challenge to cause the failure that `target` ends in. */
  isChallenge: z.optional(z.boolean()),
  /** Its latest state, which supersedes `target`. */
  saved: z.optional(savedLabSchema),
  /** The `activityOf` the first state that it saved. */
  firstActivity: text,
  /** The simulation's title, once it has loaded. */
  title: text,
  /** The passage that was being read when it began. */
  from: z.optional(passageSchema),
});

/** A simulation that the reader controls. */
export type PaneRun = Readonly<z.infer<typeof savedRunSchema>>;

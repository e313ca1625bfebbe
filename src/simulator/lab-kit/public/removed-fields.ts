// Names the replacement for each field that has left the kit. Users' files run without type-checking.

const replacements = {
  definition: { waiting: "Return “isUnfinished” from “situation”." },
  invariant: { offenders: "Return “on” and “callout” from “violated”." },
  narration: {
    crash: "Name the move with “play.label”, and the step with “summary”.",
    restart: "Name the move with “play.label”, and the step with “summary”.",
    down: "Use “vocabularies”.",
  },
  play: {
    situation: "Move it up to the definition, beside “play”.",
    patient: "Stop the clock with a challenge's “pausesAt”.",
  },
  challenge: {
    lesson: "Describe the win with “won”.",
    nudge: "Stop the clock with “pausesAt”, and explain why with “status”.",
    failed: "Say what the attempt lacked with “status”.",
  },
  subjects: { callout: "Give the picture a callout, or return one from “violated”." },
  situation: { blocks: "Use “isUnfinished”." },
  label: { sign: "Give the message a “badge” in the board's “message”." },
  callout: { violation: "Return the callout from the invariant's “violated”." },
};

/** Throws if `value`, which is found at `path`, has a removed field. */
export function rejectRemovedFields(kind: keyof typeof replacements, value: object = {}, path: string = kind): void {
  for (const [field, advice] of Object.entries(replacements[kind]))
    if (Reflect.get(value, field) !== undefined) throw new Error(`${path}: “${field}” has been removed. ${advice}`);
}

// Captions for a story that is drawn on phones. They use the story's words, and name only the servers in its picture.
import { type Narration, type NodeId, type Phrase, phrase, type Run, type Step } from "../lab-kit";
import { sceneOf, type StoreTypes, stories } from "./state";

function serverSentence(
  step: Step<StoreTypes>,
  run: Run<StoreTypes>,
  isDrawn: (node: NodeId) => boolean,
): Phrase | undefined {
  const { kind, node: self, envelope, message, sent, timer, states, before } = step;
  const { object, takes } = stories[run.settings.story];
  if (kind === "drop" && envelope?.message.type === "Copy" && isDrawn(envelope.from) && isDrawn(envelope.to))
    return phrase`${envelope.from}'s news about ${object} is lost on its way to ${envelope.to}.`;
  if (self === undefined) return undefined;
  const now = states[self];
  const earlier = before[self];
  if (now?.role !== "replica" || earlier?.role !== "replica") return undefined;
  if (!isDrawn(self)) return phrase`The news about ${object} is spreading.`;
  if (timer === "pass on") return phrase`${self} passes on the next change in its backlog.`;
  if (!envelope) return undefined;
  const reply = sent.map((packet) => packet.message).find((one) => one.type === "Answer");
  const { value } = now.copy;
  const isNews = value !== null && value !== earlier.copy.value;
  switch (message?.type) {
    case "Read":
      return reply && phrase`${self} looks up ${object} for ${envelope.from}.`;
    case "Decide":
      if (reply?.refused) return phrase`${self} turns ${envelope.from} down, because somebody else was first.`;
      if (!isNews) return undefined;
      return takes ? phrase`${self} gives ${object} to ${value}.` : phrase`${self} updates ${object}: ${value}.`;
    case "Copy":
      if (!isNews) return phrase`${self} hears about ${object}, but keeps the record that it has.`;
      return takes
        ? phrase`${self} hears that ${object} has gone to ${value}.`
        : phrase`${self} hears the news about ${object}: ${value}.`;
    case "Copied":
      return phrase`${self} learns that its record of ${object} has been copied${reply ? ", and confirms" : ""}.`;
    default:
      return undefined;
  }
}

export const storyCaption: NonNullable<Narration<StoreTypes>["summary"]> = (step, run) => {
  const roles = sceneOf(run)?.roles;
  const sentence = roles && serverSentence(step, run, (node) => node in roles);
  const [why] = step.reasons;
  return sentence && { sentence, usual: true, ...(why && { reason: why.sentence, section: why.section }) };
};

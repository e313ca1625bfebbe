// What the claims of Bender et al. rest on, and what has been found since.
import { choiceOptions, defineStudy, type Finding, parseGuide } from "../chart-kit";
import { channelPicture } from "./channel-picture";
import { type Case, cases, tonnes, yearsToRead } from "./evidence";
import { evidencePicture, type EvidenceSettings, parts } from "./evidence-picture";

type EvidenceFinding = Finding<EvidenceSettings>;

/** Published figures cannot be recomputed, so by default a finding holds if its bars fit their scale. */
function findingOf(title: string, argument: Case, holds?: EvidenceFinding["holds"]): EvidenceFinding {
  const groups = argument.supports.flatMap((support) => (support.kind === "bars" ? support.groups : []));
  return {
    title,
    claim: argument.conclusion,
    picture: evidencePicture(argument),
    controls: [],
    holds: (of) => groups.every(({ bars, max }) => bars.every(({ value }) => value <= max)) && (holds?.(of) ?? true),
  };
}

export default defineStudy<EvidenceSettings>({
  id: "parrots-evidence",
  partOf: "parrots",
  title: "Claims and evidence",
  session: "s1",
  paper: "Bender et al., “On the Dangers of Stochastic Parrots: Can Language Models Be Too Big?”, FAccT 2021",
  summary: "See what each of the paper's claims rests on, and what has been found since.",
  simplifications: [
    "Nothing here is simulated. The figures come from the paper and from the studies that each picture names.",
    "The later findings are a small selection, chosen to show both sides.",
  ],
  parameters: {
    show: {
      kind: "choice",
      title: "Highlight",
      help: "The part of the argument that is emphasised.",
      initial: "all",
      options: choiceOptions(parts),
    },
  },
  measures: {
    personYears: {
      title: "The architecture search, as first estimated",
      unit: "person-years",
      exact: true,
      of: () => tonnes.search / tonnes.personYear,
    },
    overestimate: {
      title: "The first estimate over the revised one",
      unit: "times",
      exact: true,
      of: () => tonnes.search / tonnes.searchRevised,
    },
    reading: { title: "Time to read Switch-C's text", unit: "years", exact: true, of: () => yearsToRead(745) },
  },
  findings: {
    understanding: findingOf("Do the models understand?", cases.understanding),
    shrinking: findingOf("Does a smaller model need less?", cases.shrinking),
    carbon: findingOf("How much carbon?", cases.carbon, (of) => of("overestimate") > 80 && tonnes.gpt3 > tonnes.search),
    inference: findingOf("Training or use?", cases.inference),
    voices: findingOf("Whose views are in the text?", cases.voices),
    documentation: findingOf("Too large to document?", cases.documentation, (of) => of("reading") > 900),
    mimicry: findingOf("Can it pass for a person?", cases.mimicry),
    channel: {
      title: "The noisy channel",
      claim: "Speech recognition recovers words that somebody said. A summary has no such original.",
      picture: channelPicture,
      controls: [],
      holds: () => true,
    },
  },
  guide: parseGuide(`
# Costs
The paper argues that [even small models need much text](shrinking), that [training emits carbon](carbon), and that
[use may cost more still](inference).

# Data
It holds that web text [favours some voices](voices), and is [too large to document](documentation).

# Meaning
It denies that [high scores show understanding](understanding), doubts that most tasks fit [the theory behind language
models](channel), and warns of [systems that pass for people](mimicry).
`),
});

// Lets the reader choose among a session's alternative papers.
import type { JSX } from "preact";
import { sum } from "../base/numbers";
import { firstSentence, spellNumber } from "../base/text";
import { withCurlyQuotes } from "../reading/markdown/escape";
import { type KnownPdfs, withArticleSteps } from "../reading/path/article-steps";
import { composePage } from "../reading/path/compose-page";
import { formatMinutes, type FullPath, type Path, type PathReading } from "../reading/path/path";
import type { PathProgress } from "../reading/path/progress";
import type { LabPlace } from "../reading/route/route";

const SITTING_MINUTES_MAX = 90;

export interface ChoiceProps {
  readonly full: FullPath;
  readonly path: Path;
  readonly progress: PathProgress;
  readonly pdfs: KnownPdfs;
  /** The HTML of the ready-made pictures, by reading. */
  readonly covers: Readonly<Record<string, string>>;
  /** Draws any other picture. */
  readonly draw?: (target: LabPlace) => JSX.Element;
  readonly choose: (readings: readonly string[]) => void;
}

export function PaperChoice(props: ChoiceProps): JSX.Element {
  const options = props.full.readings.filter(({ isOption }) => isOption);
  return (
    <fieldset>
      <legend>
        <b>Which will you read?</b> The group asks for one of the {spellNumber(options.length)}.
      </legend>
      {options.map((reading) => (
        <Option key={reading.id} {...props} name={reading.name} readings={[reading]} />
      ))}
      <Option {...props} name={options.length === 2 ? "Both" : "All"} readings={options} />
    </fieldset>
  );
}

function Option(
  props: ChoiceProps & { readonly name: string; readonly readings: readonly PathReading[] },
): JSX.Element {
  const { full, progress, pdfs, covers, draw, choose, name, readings } = props;
  const ids = readings.map(({ id }) => id);
  const chosen = props.path.readings.filter(({ isOption }) => isOption);
  const { steps } = withArticleSteps(composePage(full, { ...progress, chosen: ids }), pdfs, progress);
  const minutes = sum(steps.map((step) => step.minutes));
  const only = readings.length === 1 ? readings[0] : undefined;
  return (
    <label class={only ? "card paper-option" : "card paper-option all"}>
      <span class="option-head">
        <input
          type="radio"
          name="paper"
          checked={only ? chosen.length === 1 && chosen[0]?.id === only.id : chosen.length > 1}
          onClick={() => choose(ids)}
        />
        <span class="part-title">{name}</span> <span class="part-length">{formatMinutes(minutes)}</span>
      </span>
      <span class="option-pictures" aria-hidden="true">
        {readings.slice(0, 2).map(
          ({ id, picture }) =>
            picture &&
            (Object.hasOwn(covers, id) ? (
              <span key={id} dangerouslySetInnerHTML={{ __html: covers[id] ?? "" }} />
            ) : (
              <span key={id} class="option-figure">
                {draw?.(picture)}
              </span>
            )),
        )}
      </span>
      <span>
        {only
          ? withCurlyQuotes(firstSentence(only.why ?? ""))
          : `${readings.map((each) => each.name).join(", then ")}.`}
      </span>
      <span class="option-source">
        {only && <cite title={only.title}>{only.title}</cite>}
        {only?.year !== undefined && `, ${only.year}`}
        {!only && minutes > SITTING_MINUTES_MAX && "More than one sitting"}
      </span>
    </label>
  );
}

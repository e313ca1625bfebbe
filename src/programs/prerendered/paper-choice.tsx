// Lets the reader choose among a session's alternative papers.
import type { JSX } from "preact";
import { firstSentence, spellNumber } from "#base/text";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { formatMinutes, type FullPath, type Path, type PathReading } from "#reading/path/path";

export interface ChoiceProps {
  readonly full: FullPath;
  readonly path: Path;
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
  const { path, choose, name, readings } = props;
  const chosen = path.readings.filter(({ isOption }) => isOption);
  const only = readings.length === 1 ? readings[0] : undefined;
  return (
    <label class="card paper-option" {...shadingIf(only?.isPrivate)}>
      <input
        type="radio"
        name="paper"
        checked={only ? chosen.length === 1 && chosen[0]?.id === only.id : chosen.length > 1}
        onClick={() => choose(readings.map(({ id }) => id))}
      />
      <b>{name}</b>
      {only?.article && <span class="option-length">{formatMinutes(only.article.minutes)} guide</span>}
      {only && (
        <span class="option-text">
          {only.title !== name && [<cite key="title">{only.title}</cite>, ". "]}
          {withCurlyQuotes(firstSentence(only.why ?? ""))}
        </span>
      )}
    </label>
  );
}

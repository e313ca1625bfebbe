// Settings that apply to the whole import, including those that the importer cannot infer from the page.
import type { JSX } from "preact";
import { extraColumnLabel, extraColumns, withPublicColumn } from "../../../importer/public-lines";
import type { ImportEditingProps } from "./editing";
import { TextField } from "./text-field";

export function SeasonFields({ page, corrections, change }: ImportEditingProps): JSX.Element {
  const { year, guessedYear, dateOrder, place, cause, lists } = page;
  const extra = extraColumns(page);
  const setYear = (text: string): string | void =>
    /^(?:19[5-9]|2[01]\d)\d$/.test(text)
      ? change({ ...corrections, year: Number(text) })
      : "Enter a year such as 2027.";
  return (
    <section class="season" aria-label="Season">
      <TextField
        label="Season"
        value={page.season.title}
        commit={(title) => change({ ...corrections, title: title || undefined })}
      />
      {year !== undefined && (
        <span class={guessedYear === undefined ? "year" : "year doubt"}>
          <TextField
            label={guessedYear === undefined ? "Year" : "Year (guessed)"}
            value={String(year)}
            commit={setYear}
          />
        </span>
      )}
      {place !== undefined && (
        <label>
          Time zone
          <select value={place} onChange={({ currentTarget: { value } }) => change({ ...corrections, place: value })}>
            {[...new Set([place, ...Intl.supportedValuesOf("timeZone")])].map((zone) => (
              <option key={zone} value={zone}>
                {zone.replaceAll("_", " ")}
              </option>
            ))}
          </select>
        </label>
      )}
      {lists !== undefined && (
        <label>
          {corrections.lists === undefined ? "Lists (guessed)" : "Lists"}
          <select
            value={lists}
            onChange={({ currentTarget: { value } }) =>
              change({ ...corrections, lists: value === "minutes" ? value : "points" })
            }
          >
            <option value="points">Discussion points</option>
            <option value="minutes">Minutes</option>
          </select>
        </label>
      )}
      {dateOrder !== undefined && (
        <p class={dateOrder.isGuess ? "banner" : ""} role="radiogroup" aria-labelledby="date-order">
          <span id="date-order">{`In ${dateOrder.example}, which comes first?`}</span>
          {[true, false].map((dayFirst) => (
            <label key={dayFirst}>
              <input
                type="radio"
                name="date-order"
                checked={corrections.dayFirst === dayFirst}
                onChange={() => change({ ...corrections, dayFirst })}
              />
              {dayFirst ? "The day" : "The month"}
            </label>
          ))}
        </p>
      )}
      {extra.length > 0 && (
        <p role="group" aria-labelledby="extra-columns">
          <span id="extra-columns">These columns stay off the website unless you tick them:</span>
          {extra.map((name) => (
            <label key={name}>
              <input
                type="checkbox"
                checked={corrections.publicColumns?.includes(name) ?? false}
                onChange={({ currentTarget }) => change(withPublicColumn(corrections, name, currentTarget.checked))}
              />
              {extraColumnLabel(page, name)}
            </label>
          ))}
        </p>
      )}
      {cause !== undefined && (
        <p class="banner">{`No sessions were found. ${cause} You can choose what each column holds, mark the line that starts a session, or paste rows.`}</p>
      )}
    </section>
  );
}

// The title, authors, year and venue of a paper that belongs to no session, for the user to correct, look up or paste.
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { findPaperId } from "#reading/importer/citations/identifiers";
import type { PaperDetailsView } from "#programs/wire/paper-aids";
import type { PaperIdentityMessage } from "#programs/wire/paper-file";
import { Button } from "../ui/button";

interface DetailsActions {
  readonly save: (details: PaperIdentityMessage) => Promise<void>;
  readonly lookUp: (link: string) => Promise<PaperIdentityMessage>;
  readonly readBibtex: (text: string) => Promise<PaperIdentityMessage>;
  readonly close: () => void;
}

const fieldsOf = ({ title, authors, year, venue = "", link = "", citekey }: PaperIdentityMessage) => ({
  title,
  authors: authors.join("; "),
  year: String(year ?? ""),
  venue,
  link,
  citekey,
});
type Fields = ReturnType<typeof fieldsOf>;

const detailsOf = ({ title, authors, year, venue, link, citekey }: Fields): PaperIdentityMessage => ({
  title: title.trim(),
  // Split on commas only if there is no other separator, and never split a single "Lamport, Leslie".
  authors: authors
    .split(/;|^\S+,[^,]*$/.test(authors) ? /;/ : /,| and /)
    .map((name) => name.trim())
    .filter((name) => name !== ""),
  year: year.trim() === "" ? undefined : Number(year),
  venue: venue.trim() || undefined,
  link: findPaperId(link)?.link ?? (link.trim() || undefined),
  citekey,
});

const isValidLink = (link: string): boolean =>
  /^\s*(?:https?:\/\/\S+)?\s*$/.test(link) || findPaperId(link) !== undefined;

const isBibtex = (text: string): boolean => /^\s*@\w+\s*[{(]/m.test(text);
const advice = "Look the paper up by its DOI or arXiv id, or paste its BibTeX into any field.";

export function DetailsForm({
  details,
  save,
  lookUp,
  readBibtex,
  close,
}: DetailsActions & { readonly details: PaperDetailsView }): JSX.Element {
  const [fields, setFields] = useState(fieldsOf(details));
  const [status, setStatus] = useState(details.isGuess ? `These details were guessed from the PDF. ${advice}` : advice);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector("input")?.focus(), []);
  const report = (error: unknown): void => setStatus(errorMessage(error));
  const fetchDetails = async (): Promise<void> => {
    setStatus("Looking it up…");
    setFields(fieldsOf(await lookUp(fields.link)));
    setStatus("These are the details on record. Save to use them.");
  };
  const takeBibtex = async (text: string): Promise<void> => {
    const pasted = await readBibtex(text);
    setFields((before) => fieldsOf({ ...pasted, link: pasted.link ?? before.link }));
    setStatus("These are the details in the BibTeX. Save to use them.");
  };
  const field = (
    name: Exclude<keyof Fields, "citekey">,
    label: string,
    rules: { required?: true; pattern?: string; title?: string } = {},
  ): JSX.Element => (
    <label class={`details-${name}`}>
      {label}
      <input
        type="text"
        {...rules}
        maxLength={name === "authors" ? 4000 : 900}
        value={fields[name]}
        onInput={({ currentTarget: { value } }) => setFields((before) => ({ ...before, [name]: value }))}
      />
    </label>
  );
  return (
    <form
      ref={form}
      class="details-form"
      aria-label="Paper details"
      onSubmit={(event) => {
        event.preventDefault();
        save(detailsOf(fields)).then(close, report);
      }}
      onPaste={(event) => {
        const text = event.clipboardData?.getData("text/plain") ?? "";
        if (!isBibtex(text)) return;
        event.preventDefault();
        takeBibtex(text).catch(report);
      }}
      onKeyDown={({ key }) => key === "Escape" && close()}
    >
      <p role="status">{status}</p>
      {field("title", "Title", { required: true, pattern: ".*\\S.*" })}
      {field("authors", "Authors")}
      {field("year", "Year", { pattern: "\\s*[12]\\d{3}\\s*", title: "Four digits" })}
      {field("venue", "Venue")}
      {field("link", "DOI, arXiv id or link", {
        // No text matches this pattern, so the browser refuses the field.
        ...(!isValidLink(fields.link) && { pattern: "(?!)" }),
        title: "A DOI, an arXiv id or a web address",
      })}
      <p>
        <Button variant="primary" type="submit">
          Save
        </Button>
        <Button
          title="Sends the DOI or the arXiv number to doi.org, and nothing else"
          onClick={() => void fetchDetails().catch(report)}
        >
          Look up online
        </Button>
        <Button onClick={close}>Cancel</Button>
      </p>
    </form>
  );
}

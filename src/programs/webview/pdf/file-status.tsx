// Shown in place of the pages while the PDF is downloading, opening or waiting for its password, and until it is known
// whether there is one.
import type { JSX } from "preact";
import { Button } from "../ui/button";
import type { FileState } from "./paper-state";

interface Props {
  readonly file: FileState;
  readonly cancel: () => void;
}

export const FileStatus = ({ file, cancel }: Props): JSX.Element => (
  <div class="no-paper">
    {file.kind === "loading" && <p role="status">Loading…</p>}
    {file.kind === "locked" && <Locked {...file} />}
    {file.kind === "downloading" && <Download {...file} cancel={cancel} />}
  </div>
);

function Download({
  got,
  all,
  cancel,
}: Extract<FileState, { kind: "downloading" }> & Pick<Props, "cancel">): JSX.Element {
  const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1);
  return (
    <>
      <p id="download">
        Downloading… {got > 0 && `${megabytes(got)}${all === undefined ? "" : ` of ${megabytes(all)}`} MB`}
      </p>
      <progress aria-labelledby="download" {...(all === undefined ? {} : { value: got, max: all })} />
      <p class="choices">
        <Button onClick={cancel}>Cancel</Button>
      </p>
    </>
  );
}

function Locked({ again, unlock }: Extract<FileState, { kind: "locked" }>): JSX.Element {
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    const field = (event.currentTarget as HTMLFormElement).elements.namedItem("password");
    if (field instanceof HTMLInputElement) unlock(field.value);
  };
  return (
    <form onSubmit={onSubmit}>
      <p role="alert">
        {again
          ? "Wrong password. Try again."
          : "This PDF is protected. Enter its password. It is forgotten when this window closes."}
      </p>
      <p class="choices">
        <input type="password" name="password" aria-label="Password of the PDF" autocomplete="off" />
        <Button variant="primary" type="submit">
          Open
        </Button>
      </p>
    </form>
  );
}

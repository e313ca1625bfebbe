// The buttons that export a tool's results, and the outcome of the last export.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { Button } from "../../ui/button";

interface Props {
  /** Resolves to a status message. */
  readonly exportAs: (kind: "csv" | "svg") => Promise<string | undefined>;
  readonly disabled?: boolean;
}

export function ExportButtons({ exportAs, disabled }: Props): JSX.Element {
  const [status, setStatus] = useState<string>();
  const press = (kind: "csv" | "svg") => (): void => void exportAs(kind).catch(errorMessage).then(setStatus);
  return (
    <p class="sweep-exports">
      <Button disabled={disabled} onClick={press("csv")}>
        Export as CSV
      </Button>
      <Button disabled={disabled} onClick={press("svg")}>
        Export as SVG
      </Button>
      <span role="status">{status}</span>
    </p>
  );
}

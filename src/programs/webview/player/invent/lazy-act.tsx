// Loads “Invent it” when it is first opened.
import type { JSX } from "preact";
import { Alert } from "../../ui/alert";
import { useImport } from "../../ui/use-loaded";
import type { InventProps } from "./invent-act";

export function LazyInventAct(props: InventProps): JSX.Element {
  const { value, error } = useImport(() => import("./invent-act"));
  if (value) return <value.InventAct {...props} />;
  return (
    <div class="pictures">
      <Alert kind="banner" text={error} />
    </div>
  );
}

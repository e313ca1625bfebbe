// A drop-down list of titled options.
import type { JSX } from "preact";

export interface SelectProps<Id extends string = string> {
  readonly value: string | undefined;
  readonly options: readonly { readonly id: Id; readonly title: string }[];
  readonly choose: (id: Id) => void;
  readonly class?: string;
  readonly "aria-label"?: string;
}

const optionOf = ({ id, title }: SelectProps["options"][number]): JSX.Element => (
  <option key={id} value={id}>
    {title}
  </option>
);

export function Select<Id extends string>({ options, choose, ...attributes }: SelectProps<Id>): JSX.Element {
  return (
    <select {...attributes} onChange={(event) => choose(event.currentTarget.value as Id)}>
      {options.map(optionOf)}
    </select>
  );
}

// A row with a label and an on/off switch.
import type { JSX } from "preact";

interface SwitchProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly set: (isOn: boolean) => void;
}

export const Switch = ({ label, isOn, set }: SwitchProps): JSX.Element => (
  <label class="switch-row">
    {label}
    <input type="checkbox" role="switch" checked={isOn} onChange={() => set(!isOn)} />
  </label>
);

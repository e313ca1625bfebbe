// Says whose words a discussion point is in, and links to the original if there is one.
import type { JSX } from "preact";
import type { Credit } from "#reading/model/session";

export const CreditNote = ({ label, url }: Credit): JSX.Element => (
  <span class="whose">{url === undefined ? label : <a href={url}>{label}</a>}</span>
);

// The icons of the pages and the website, as inline SVG so that no font has to load.
import type { JSX } from "preact";

const outlines = {
  area: "M2 5V2h3M11 2h3v3M14 11v3h-3M5 14H2v-3M8 5.5v5M5.5 8h5",
  ask: "M2 2.8h12v8.4H7.5L4.5 14v-2.8H2z",
  back: "M10 3L5 8l5 5",
  bin: "M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.6 9h6.8l.6-9M6.7 7v4M9.3 7v4",
  calendar: "M2.3 3.5h11.4v10.3H2.3zM2.3 6.8h11.4M5.3 2v2.5M10.7 2v2.5",
  clock: "M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.2l2 1.3",
  close: "M4 4l8 8m0-8l-8 8",
  dark: "M13 9.6A5.6 5.6 0 0 1 6.4 3a5.6 5.6 0 1 0 6.6 6.6z",
  down: "M3.5 6L8 10.5 12.5 6",
  export: "M8 2v8M5 7l3 3 3-3M2.5 11v2.5h11V11",
  flag: "M3.5 14V2.5h9l-2 3 2 3h-9",
  forward: "M2.5 8h11M9.5 4l4 4-4 4",
  globe: "M8 2a6 6 0 100 12A6 6 0 008 2zM2 8h12M8 2c-3 3-3 9 0 12M8 2c3 3 3 9 0 12",
  grip: "M6 4h.2M10 4h.2M6 8h.2M10 8h.2M6 12h.2M10 12h.2",
  group:
    "M6 7.5a2.5 2.5 0 100-5 2.5 2.5 0 000 5zM1.5 14a4.5 4.5 0 019 0M10.5 2.7a2.5 2.5 0 010 4.6M12 10a4.5 4.5 0 012.5 4",
  guide: "M8 4C6.5 2.8 4 2.6 1.8 3v9.5C4 12.1 6.5 12.3 8 13.5c1.5-1.2 4-1.4 6.2-1V3C12 2.6 9.5 2.8 8 4v9.5",
  lock: "M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 015 0v2.5",
  minus: "M3.5 8h9",
  minutes: "M5.5 4h8.5M5.5 8h8.5M5.5 12h5.5M2.3 4h.2M2.3 8h.2M2.3 12h.2",
  next: "M6 3l5 5-5 5",
  notes: "M2.5 3h11v8h-6l-3 2.5V11h-2zM5 5.8h6M5 8.2h4",
  outline: "M2.5 4h11M2.5 8h7M2.5 12h11",
  overview: "M2.5 2.5h4.5v4.5h-4.5zM9 2.5h4.5v4.5H9zM2.5 9h4.5v4.5h-4.5zM9 9h4.5v4.5H9z",
  paper: "M3.5 1.5h6l3 3v10h-9zM9.5 1.5v3h3M5.5 8h5M5.5 11h5",
  pencil: "M2.5 13.5l.7-3L11 2.7 13.3 5l-7.8 7.8zM9.5 4.2l2.3 2.3",
  pin: "M5 2h6M6 2v4.5L3.8 10h8.4L10 6.5V2zM8 10v4.5",
  place: "M8 14.2S3.3 10 3.3 6.5a4.7 4.7 0 0 1 9.4 0C12.7 10 8 14.2 8 14.2M8 5a1.5 1.5 0 1 0 .01 0",
  plus: "M8 3v10M3 8h10",
  power: "M8 2.5v5.2M5 4.6a4.7 4.7 0 1 0 6 0",
  recording: "M1.8 4h8.7v8H1.8zM10.5 7l3.7-2.2v6.4L10.5 9",
  search: "M7 2.3a4.7 4.7 0 1 0 .01 0M10.5 10.5 14 14",
  simulation:
    "M8 1.8a1.8 1.8 0 1 0 .01 0M3.2 10.4a1.8 1.8 0 1 0 .01 0M12.8 10.4a1.8 1.8 0 1 0 .01 0M7 5.3l-2.9 5.2M9 5.3l2.9 5.2M5 12.2h6",
  slides: "M1.5 2.5h13M2.5 2.5v8h11v-8M8 10.5v1.7l-2.5 2M8 12.2l2.5 2",
  tick: "M3.5 8.5l3 3 6-7",
  up: "M3.5 10L8 5.5l4.5 4.5",
  width: "M2 3v10M14 3v10M4.5 8h7M6.5 6l-2 2 2 2M9.5 6l2 2-2 2",
} as const;

const solids = {
  end: "M11.4 3H13v10h-1.6zM3 3v10l7.4-5z",
  options: "M2 6.6h2.8v2.8H2zM6.6 6.6h2.8v2.8H6.6zM11.2 6.6H14v2.8h-2.8z",
  pause: "M4 3h3v10H4zM9 3h3v10H9z",
  play: "M4 2.5v11L13 8z",
  replay: "M8 2.5a5.5 5.5 0 1 1-5.4 6.6l1.5-.3A4 4 0 1 0 5.2 5.2L7 7H2.3V2.3l1.8 1.8A5.5 5.5 0 0 1 8 2.5z",
  start: "M3 3h1.6v10H3zM13 3v10L5.6 8z",
  until: "M2.5 3v10l6-5zM10 3h1.6v4.2h2.9v1.6h-2.9V13H10z",
} as const;

const paths = { ...outlines, ...solids };

export type IconName = keyof typeof paths;

export const Icon = ({ name }: { readonly name: IconName }): JSX.Element => (
  <svg class={name in solids ? "icon solid" : "icon"} viewBox="0 0 16 16" aria-hidden="true">
    <path d={paths[name]} />
  </svg>
);

// The options of all commands, with their help.

export const cliOptions = {
  help: { type: "boolean", short: "h", help: "Shows this" },
  version: { type: "boolean", short: "v", help: "Prints the version" },
  set: { type: "string", multiple: true, value: "SETTING=VALUE", help: "Changes a setting. Can be repeated" },
  off: { type: "string", multiple: true, value: "RULE", help: "Switches off a rule. Can be repeated" },
  rules: { type: "boolean", help: "Switches off each rule in turn" },
  proposals: { type: "boolean", help: "Checks the verdict of each proposal, or of those named by --off" },
  progress: { type: "boolean", help: "Looks for runs that never reach a goal" },
  seed: { type: "string", value: "N", help: "The seed, or the first of several" },
  seeds: { type: "string", value: "N", help: "Seeds for each value. Default 100" },
  steps: { type: "string", value: "N", help: "The longest run" },
  step: { type: "string", value: "N", help: "The step that --svg draws; 0 is the start. Default: the last" },
  after: { type: "string", multiple: true, value: "STEP:ACTION", help: 'Such as "12:pause S1". Can be repeated' },
  svg: { type: "string", value: "FILE", help: "Writes the picture to a self-contained SVG file" },
  poster: { type: "boolean", help: "Makes --svg draw the poster: the key frame and its question" },
  size: { type: "string", value: "WxH", help: "The size of the picture in pixels. Default 832x552" },
  theme: { type: "string", value: "THEME", help: "The colours of the picture: light (the default) or dark" },
  until: { type: "string", value: "TIME", help: "Ends each run at this time" },
  measure: { type: "string", value: "MEASURE", help: "What to compute" },
  axis: { type: "string", value: "SETTING=VALUES", help: "Such as 3..9, 2,4,8 or 0..1:0.25. At most 200 values" },
  over: { type: "string", value: "SETTING[=VALUES]", help: "The setting of the axis, with values such as 1..50" },
  by: { type: "string", value: "SETTING", help: "A second setting, with a line for each of its values" },
  states: { type: "string", value: "N", help: "Stops after so many states. Default 10 million" },
  memory: { type: "string", value: "MB", help: "Stops at so much memory. Default 1024" },
  workers: { type: "string", value: "N", help: "Threads for hunt and sweep, from 1 to 64. Default 1" },
  shard: { type: "string", value: "I/N", help: "Does part I of N, for work on several machines" },
  merge: { type: "boolean", help: "Puts the files of all parts together" },
  model: { type: "string", value: "MODEL", help: "Default: chosen by the operations" },
  initial: { type: "string", value: "VALUE", help: "The value before the first write, or unknown" },
  out: { type: "string", value: "FILE", help: "Writes the result to a file" },
  serve: { type: "boolean", help: "Serves the website on this computer until interrupted" },
  audience: { type: "string", value: "WHO", help: "public or internal. Saved in season.md" },
  "publish-column": { type: "string", multiple: true, value: "NAME", help: "Lets an extra column onto the website" },
  dates: { type: "string", value: "ORDER", help: "day-first or month-first, for dates such as 01/03/2027" },
  "use-sheet": { type: "boolean", help: "Takes the schedule's value wherever the season differs" },
  "dry-run": { type: "boolean", help: "Lists what would become public, and writes nothing" },
  "move-private": { type: "boolean", help: "Moves private text to the members-only folder, instead of publishing" },
  "undo-move": { type: "boolean", help: "Puts moved text back in its files" },
  restore: { type: "boolean", help: "Brings back a members-only folder that has gone, instead of publishing" },
  workflow: { type: "boolean", help: "Also writes a workflow that deploys the website to GitHub Pages" },
  "run-simulations": {
    type: "boolean",
    help: "Executes the simulations in labs, to draw their posters and check them",
  },
  pdf: { type: "string", multiple: true, value: "[READING=]FILE", help: "The paper's PDF. Can be repeated" },
  article: { type: "boolean", help: "Prints the article with its runs' captions, instead of checking it" },
  proofs: { type: "string", value: "FOLDER", help: "Writes a page and PNG sheets: each passage beside its picture" },
  only: {
    type: "string",
    multiple: true,
    value: "PART",
    help: "Part of a link, lines such as 40-90, or “remarks”. Can be repeated",
  },
  stop: { type: "boolean", help: "Withdraws the papers, named by id or by file" },
  json: { type: "boolean", help: "Prints JSON" },
  csv: { type: "boolean", help: "Prints CSV" },
} as const;

export type OptionName = keyof typeof cliOptions;

type ValueOf<O> = O extends { readonly type: "boolean" }
  ? boolean
  : O extends { readonly multiple: true }
    ? readonly string[]
    : string;

/** The parsed options of one invocation. */
export type OptionValues = { readonly [O in OptionName]?: ValueOf<(typeof cliOptions)[O]> | undefined };

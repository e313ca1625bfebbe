// The versions of VS Code that can be installed from npm.

export interface Release {
  readonly version: string;
  /** The version of the code-server package that contains it. */
  readonly codeServer: string;
  /** The Node that it was released with. Any version with this major number or a later one runs it. */
  readonly node: string;
  /** Later versions of its packages, which ship the binaries that the originals download or compile when installed. */
  readonly upgrades?: Readonly<Record<string, string>>;
}

const prebuilt = { "@vscode/ripgrep": "1.18.0", "node-pty": "1.2.0-beta.15" };

/** One for each long-term release of Node, newest first. The last is the oldest that the extension supports. */
export const RELEASES: readonly [Release, ...Release[]] = [
  { version: "1.139.1", codeServer: "4.139.1", node: "24.16.0" },
  { version: "1.117.0", codeServer: "4.117.0", node: "22.22.1", upgrades: prebuilt },
  { version: "1.100.3", codeServer: "4.100.3", node: "20.19.3", upgrades: prebuilt },
];

export const runsOn = (release: Release, node: string): boolean =>
  Number.parseInt(node) >= Number.parseInt(release.node);

/** Returns the release that READER_EDITOR_VERSION names, or undefined for its default, "stable". */
export function requestedRelease({ READER_EDITOR_VERSION: wanted = "stable" }: NodeJS.ProcessEnv): Release | undefined {
  const release = RELEASES.find(({ version }) => version === wanted);
  if (release || wanted === "stable") return release;
  const versions = RELEASES.map(({ version }) => version);
  throw new Error(`READER_EDITOR_VERSION is ${wanted}; it may be ${versions.join(", ")} or stable.`);
}

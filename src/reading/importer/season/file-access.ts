// The file operations that an import needs. The editor implements them on URIs, and the terminal on paths.

/** By path within the season's folder. */
export type FileTexts = ReadonlyMap<string, string>;

export interface FileAccess<Location> {
  join(folder: Location, ...segments: readonly string[]): Location;
  /** Returns an absolute path with forward slashes. */
  pathOf(location: Location): string;
  exists(location: Location): PromiseLike<boolean>;
  /** Returns undefined if the file does not exist. */
  read(location: Location): Promise<string | undefined>;
  /** Returns the root of the project that contains `folder`, or `folder` itself if there is none. */
  rootOf(folder: Location): Location;
}

// An error in a simulation's source, with its position.

/** The file name under which a compiled script must run, so that stack traces can be mapped to the source. */
export const compiledScriptName = "simulation.js";

/** The range of lines that one source file occupies in the compiled script. */
export interface SourceFile {
  readonly path: string;
  /** The script line, counted from 1, that holds the file's first line. */
  readonly from: number;
  readonly lines: number;
}

export interface SourcePosition {
  readonly path: string;
  /** Counted from 1. */
  readonly line: number;
}

export class SourceError extends Error {
  constructor(
    /** A complete sentence. */
    readonly reason: string,
    readonly place?: SourcePosition,
  ) {
    super(place ? `${place.path}:${place.line}: ${reason}` : reason);
  }
}

/** The compiler is a separate bundle with its own copy of the class, so `instanceof` would not recognise its errors. */
export const isSourceError = (error: unknown): error is SourceError => error instanceof Error && "reason" in error;

export const describeError = ({ reason, place }: SourceError): string =>
  place ? `${reason} (${place.path}:${place.line})` : reason;

// Declares the globals that Node and web workers share. Others are omitted on purpose, because the host runs in both.
/** Available only in Node. */
declare const process: {
  readonly execPath: string;
  readonly platform: string;
  readonly env: Readonly<Record<string, string | undefined>>;
};
declare function setTimeout(work: () => void, ms: number): number;
declare function clearTimeout(timer: number | undefined): void;
declare function setInterval(work: () => void, ms: number): number;
declare function clearInterval(timer: number | undefined): void;
declare const crypto: { getRandomValues(bytes: Uint8Array): Uint8Array };
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
}
declare class TextDecoder {
  constructor(label?: string, options?: { readonly fatal?: boolean; readonly ignoreBOM?: boolean });
  decode(bytes?: Uint8Array): string;
}
declare function btoa(bytes: string): string;
declare function atob(text: string): string;
interface ByteStream {
  readonly readable: unknown;
  readonly writable: unknown;
}
declare class CompressionStream implements ByteStream {
  constructor(format: "deflate-raw" | "gzip");
  readonly readable: unknown;
  readonly writable: unknown;
}
declare class DecompressionStream implements ByteStream {
  constructor(format: "deflate-raw" | "gzip");
  readonly readable: unknown;
  readonly writable: unknown;
}
declare class Blob {
  constructor(parts: readonly (Uint8Array | string)[], options?: { readonly type: string });
  stream(): { pipeThrough(through: ByteStream): unknown };
}
declare class Response {
  constructor(body: unknown);
  arrayBuffer(): Promise<ArrayBuffer>;
}
declare const URL: {
  new (
    url: string,
    base?: string,
  ): { readonly href: string; readonly host: string; readonly hostname: string; readonly pathname: string };
  canParse(url: string, base?: string): boolean;
  createObjectURL(blob: Blob): string;
  revokeObjectURL(url: string): void;
};
interface AbortSignal {
  readonly aborted: boolean;
  addEventListener(type: "abort", listener: () => void): void;
  removeEventListener(type: "abort", listener: () => void): void;
  throwIfAborted(): void;
}
declare const AbortSignal: { any(signals: readonly AbortSignal[]): AbortSignal; timeout(ms: number): AbortSignal };
declare class AbortController {
  readonly signal: AbortSignal;
  abort(): void;
}
interface FetchResponse {
  readonly url: string;
  readonly ok: boolean;
  readonly status: number;
  readonly headers: { get(name: string): string | null; getSetCookie(): string[] };
  readonly body: {
    getReader(): {
      read(): Promise<{ readonly done: false; readonly value: Uint8Array } | { readonly done: true }>;
      cancel(): Promise<void>;
    };
  } | null;
}
declare function fetch(
  address: string,
  options: {
    readonly signal: AbortSignal;
    readonly redirect: "follow" | "manual";
    readonly headers: Readonly<Record<string, string>>;
  },
): Promise<FetchResponse>;

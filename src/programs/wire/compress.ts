// Compression with the streams API that Node and browsers share.

type Format = ConstructorParameters<typeof CompressionStream>[0];

export const compress = (bytes: Uint8Array<ArrayBuffer>, format: Format): Promise<Uint8Array<ArrayBuffer>> =>
  pipeBytes(bytes, new CompressionStream(format));

/** Rejects if the input is not in this format. */
export const decompress = (bytes: Uint8Array<ArrayBuffer>, format: Format): Promise<Uint8Array<ArrayBuffer>> =>
  pipeBytes(bytes, new DecompressionStream(format));

type Through = InstanceType<typeof CompressionStream | typeof DecompressionStream>;

async function pipeBytes(bytes: Uint8Array<ArrayBuffer>, stream: Through): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

// Finds a free port on the loopback address.
import { type AddressInfo, createServer } from "node:net";

export const LOOPBACK = "127.0.0.1";

/** Returns the port if it is free. For port 0, the system chooses one. */
export function probePort(port: number): Promise<number | undefined> {
  return new Promise((resolve) => {
    const probe = createServer().once("error", () => resolve(undefined));
    probe.listen(port, LOOPBACK, () => {
      const address = probe.address() as AddressInfo;
      probe.close(() => resolve(address.port));
    });
  });
}

const PORTS_TRIED = 10;

/**
 * Starts a server on `usual` or the next free port, so that the choice is the same whenever the same ports are taken.
 * Another process may take a port between the probe and the start.
 */
export async function startOnFreePort<T>(usual: number, start: (port: number) => Promise<T>): Promise<[T, number]> {
  for (let port = usual; port < usual + PORTS_TRIED; port++) {
    try {
      if ((await probePort(port)) !== undefined) return [await start(port), port];
    } catch (error) {
      if (!String(error).includes("EADDRINUSE")) throw error;
    }
  }
  throw new Error(`Ports ${usual} to ${usual + PORTS_TRIED - 1} are all in use.`);
}

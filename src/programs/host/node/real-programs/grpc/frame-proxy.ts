// A loopback proxy that forwards all bytes between a client and a server, and parses their frames.
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { Http2Frame } from "#simulator/lab-kit/charts/grpc-demo-call";
import { frameReader } from "./frame-reader";

/** The address that every socket listens on, so that other machines cannot reach it. */
export const loopbackAddress = "127.0.0.1";

interface FrameProxy {
  readonly port: number;
  /** Stops forwarding from the clients on existing connections. Their frames are still parsed. */
  cut(): void;
  close(): void;
}

/** Listens on a free port and forwards each connection to `serverPort`. */
export function startFrameProxy(serverPort: number, onFrame: (frame: Http2Frame) => void): Promise<FrameProxy> {
  const sockets = new Set<Socket>();
  const cutSockets = new Set<Socket>();
  const listener = createServer((client) => {
    const server = connect(serverPort, loopbackAddress);
    forward(client, server, frameReader("client", onFrame), () => !cutSockets.has(client));
    forward(server, client, frameReader("server", onFrame), () => true);
  });
  const forward = (from: Socket, to: Socket, read: (bytes: Buffer) => void, isForwarding: () => boolean): void => {
    sockets.add(from);
    from.setNoDelay();
    from.on("data", (bytes: Buffer) => {
      read(bytes);
      if (isForwarding()) to.write(bytes);
    });
    from.on("end", () => to.end());
    from.on("error", () => to.destroy());
    from.on("close", () => sockets.delete(from));
  };
  const close = (): void => {
    listener.close();
    for (const socket of sockets) socket.destroy();
  };
  return new Promise((resolve, reject) => {
    listener.once("error", reject);
    listener.listen(0, loopbackAddress, () =>
      resolve({
        port: (listener.address() as AddressInfo).port,
        close,
        cut: () => {
          for (const socket of sockets) cutSockets.add(socket);
        },
      }),
    );
  });
}

/** The reason why a request failed, from the bridge. */
export interface Failure {
  readonly code: number;
  readonly message: string;
}

/** Events of a connection to the bridge. */
export interface SocketEvents {
  opened(): void;
  /** A message at the registered address. */
  message(body: unknown): void;
  /** Length of any message in bytes. */
  received(bytes: number): void;
  closed(): void;
}

/** A connection to the bridge. */
export interface Socket {
  register(address: string): void;
  /** Sends a message. With `answered`, it requests an answer. */
  send(address: string, body: unknown, answered?: (failure: Failure | undefined, answer: unknown) => void): void;
  close(): void;
}

export type OpenSocket = (events: SocketEvents) => Socket;

declare module 'sockjs-client' {
  /** Has the events and methods of a WebSocket. */
  const SockJS: new (url: string, reserved: null, options: { transports: readonly string[] }) => WebSocket;
  export default SockJS;
}

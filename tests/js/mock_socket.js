import { Socket } from 'socket.io-client';

/**
 * Lets every socket connect at once, without a server.
 * @param {(name: string, body: object) => object} respond Returns the response to a request.
 */
export function mockSocket(context, respond) {
  context.mock.method(Socket.prototype, 'emitWithAck', async (name, body) => respond(name, body));
  context.mock.method(Socket.prototype, 'connect', function () {
    this.connected = true;
    this.io.engine = { transport: { name: 'websocket' } };
    this.emitReserved('connect');
  });
  context.mock.method(Socket.prototype, 'disconnect', () => {});
}

import { MockServerProcess } from '../../shared/testing/mock-server-process.ts';
import { okPacket } from './packets.ts';

/** A mock of a server that records the body of each packet. It responds with OK, unless `responses` has that statement. */
export class MockServer extends MockServerProcess {
  readonly received: string[] = [];

  constructor(responses: Readonly<Record<string, Buffer>> = {}) {
    super();
    this.onData = ({ output }, data) => {
      this.received.push(data.toString('latin1', 4));
      output.push(responses[data.toString('latin1', 5)] ?? okPacket());
    };
  }
}

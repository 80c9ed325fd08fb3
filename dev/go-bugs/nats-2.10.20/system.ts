import { goProgram } from 'lockstep';
import { jetStream } from '../../../examples/nats/system.ts';

/** The example on NATS, with version 2.10.20. Every message is synced, so that only other causes can lose one. */
export default jetStream({
  syncInterval: 'always',
  only: 'kill',
  server: (options) => goProgram('.', options),
});

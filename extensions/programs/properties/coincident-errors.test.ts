import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { coincidentErrors } from './coincident-errors.ts';
import { NO_SERVER_ERRORS } from './responses.ts';
import { ANN, BOB, DB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

it.each<[string, number, (world: MockWorld) => unknown, boolean]>([
  ['comes at once during a fault', 5, () => {}, true],
  ['is slow after the fault', 20, (world) => world.at(23), true],
  ['is slow during the fault', 5, (world) => world.at(8), false],
  ['follows a refused connection', 5, (world) => world.note(DB, { kind: 'unreached' }), false],
  ['follows one of a node that it does not call', 5, (world) => world.note(BOB, { kind: 'unreached' }), true],
])(
  'decides whether to repeat a run without faults, if an error %s',
  (_name, second, meanwhile, isRepeated) => {
    const world = new MockWorld(coincidentErrors()).emit('onSend', ANN, DB).emit('onFault', {
      kind: 'pause',
      node: 'db',
      for: 10 * SECOND,
    });
    const respond = world.at(second).request(ANN, { url: '/' });
    meanwhile(world);
    respond({ status: 500 });
    const { suspectedFaults } = world.findings({ properties: [{ id: NO_SERVER_ERRORS }] });
    expect(suspectedFaults).toEqual(isRepeated ? { kind: 'all' } : undefined);
  },
);

import { always, operation, reachable, sometimes } from 'lockstep/assert';

const lies = process.env['LIES'];
let turns = 0;

setInterval(() => {
  turns += 1;
  sometimes('a turn comes', turns > 1);
  reachable('the timer');
  always('turns are counted', turns < 3 || lies !== 'assertion', { turns });
  const write = operation({ kind: 'write', value: turns });
  write.ok();
  operation({ kind: 'write', value: -1 }).fail();
  operation({ kind: 'read' }).ok(lies === 'read' ? -1 : turns);
  if (lies === 'throw') throw new Error('a lie');
  if (lies === 'reject') void Promise.reject(new Error('a lie'));
}, 1000);

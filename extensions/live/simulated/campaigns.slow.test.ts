import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import { clusterSystem } from './testing/cluster-system.ts';
import { WATCHED_PROPERTIES } from './testing/documented/specifications.ts';
import members from './testing/members.ts';
import operatedControllers from './testing/operated-controllers.ts';
import operatedMembers from './testing/operated-members.ts';

function controllersWith(settings: Record<string, number>) {
  const system = clusterSystem('controller');
  const generate = system.generate.bind(system);
  system.generate = (seed, length) => generate(seed, length, settings);
  return system;
}

const SERVING = ['each-member-serves', 'acknowledged-is-kept'];
const OPERATED = ['majority-serves', 'acknowledged-is-kept'];

it.each([
  { name: 'whole controllers', system: controllersWith({ watched: 0 }), properties: SERVING },
  { name: 'services on lockstep/raft', system: members, properties: SERVING },
  { name: 'operated controllers', system: operatedControllers, properties: OPERATED },
  { name: 'operated services on lockstep/raft', system: operatedMembers, properties: OPERATED },
  { name: 'watched controllers', system: controllersWith({ watched: 1 }), properties: WATCHED_PROPERTIES },
])('$name pass the seeds that it takes to exercise their properties', async ({ system, properties }) => {
  const unchecked = new Set(properties);

  for (let seed = 1; seed <= 20 && unchecked.size > 0; seed += 1) {
    const run = await runSystem(system, seed);
    expect(run.violation, `seed ${seed}`).toBeNull();
    for (const { id, exercised } of run.properties) if (exercised > 0) unchecked.delete(id);
  }

  expect([...unchecked]).toEqual([]);
});

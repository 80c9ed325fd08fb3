import { program, simulate } from 'lockstep';

/** A test that fails: its message names the file with all events. */
await simulate(7, async (world) => {
  await world.start('server', program('./server.ts'));
  const tickets = [await world.fetch('http://server:8080'), await world.fetch('http://server:8080')];
  await world.crash('server');
  await world.restart('server');
  await world.sleep('1s');
  tickets.push(await world.fetch('http://server:8080'));
  const given = await Promise.all(tickets.map((ticket) => ticket.text()));
  throw new Error(`the tickets are ${given.join(', ')}`);
});

import { expect, it } from 'vitest';
import { signal } from '../shared/real-process.ts';
import { notificationsIn } from './statements.ts';
import { emptyTemplate } from './testing/empty-template.ts';

it('marks a listening session as signalled only once, however late the real scheduler runs it', async () => {
  const template = await emptyTemplate();
  const server = await template.start('shop', 'shop');
  try {
    const { machine } = server;
    const [listener, sender] = [await server.openAdminSession('shop'), await server.openAdminSession('shop')];
    await listener.query('listen jobs');
    while (!machine.process(listener.pid).isIdle) await listener.waitForData(1);
    const { realPid } = machine.process(listener.pid);
    signal(realPid, 'SIGSTOP');
    await sender.query("notify jobs, 'new'");
    expect(machine.process(listener.pid).wasWoken).toBe(true);

    machine.clear(listener.pid, 'called');
    signal(realPid, 'SIGCONT');
    while (listener.messages.length === 0) await listener.waitForData(50);
    expect(notificationsIn(listener.take())).toEqual(["the notification on jobs: 'new'"]);
    expect(machine.process(listener.pid).wasWoken).toBe(false);
  } finally {
    server.end();
  }
});

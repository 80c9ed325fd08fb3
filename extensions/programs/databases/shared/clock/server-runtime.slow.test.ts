import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { keepEventLoopAlive } from '../../../runtime/real-work.ts';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { Launcher } from '../server/launcher.ts';

/** A server that prints the result of each blocking call, with the seconds since its start. */
const SERVER = `
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <sys/select.h>
#include <time.h>
#include <unistd.h>

static time_t start;
static void show(const char *call, long result) { dprintf(1, "%s %ld at %ld\\n", call, result, time(NULL) - start); }

int main(void) {
  int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1, idle = 30;
  char byte;
  fd_set reading;
  start = time(NULL);
  setsockopt(listener, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  bind(listener, (void *)&(struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(80)}, sizeof(struct sockaddr_in));
  listen(listener, 1);
  for (int round = 0; round < 2; round += 1) {
    FD_ZERO(&reading);
    FD_SET(listener, &reading);
    show("select", select(listener + 1, &reading, NULL, NULL, round ? NULL : &(struct timeval){3, 0}));
    show("is set", FD_ISSET(listener, &reading));
  }
  int client = accept(listener, NULL, NULL);
  setsockopt(client, IPPROTO_TCP, TCP_KEEPIDLE, &idle, sizeof idle);
  setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){2, 0}, sizeof(struct timeval));
  show("timed out", recv(client, &byte, 1, 0) < 0 && errno == EAGAIN);
  show("recv", recv(client, &byte, 1, 0));
  sleep(100);
}`;

it('runs select and socket timeouts on virtual time, and reports the keep-alive options', async () => {
  const folder = temporaryProject({ 'server.c': SERVER });
  const executable = join(folder, 'server');
  execFileSync('gcc', ['-o', executable, join(folder, 'server.c')]);
  const launcher = new Launcher({ name: 'test', executable, args: [] });
  const server = await launcher.createServer({ host: 'a', nodes: ['a'] }, {});
  onTestFinished(() => server.end());
  const connection = await keepEventLoopAlive(async () => {
    await server.start({ now: 1000 * SECOND, random: 1 });
    await server.advanceClock();
    const opened = await server.rounds.connect(80);
    await server.advanceClock();
    await server.rounds.send(opened, Buffer.from('x'));
    return opened;
  });
  expect(server.log).toEqual([
    ...['select 0 at 3', 'is set 0 at 3', 'select 1 at 3', 'is set 1 at 3'],
    ...['timed out 1 at 5', 'recv 1 at 5'],
  ]);
  expect(connection.options).toEqual({
    isOn: 1,
    idle: 30 * SECOND,
    interval: 75 * SECOND,
    count: 9,
    userTimeout: 0,
  });
});

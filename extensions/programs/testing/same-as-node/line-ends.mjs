// A CRLF that arrives in two chunks is one line end if the second chunk comes within crlfDelay.
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { setTimeout } from 'node:timers/promises';

for (const [crlfDelay, apart] of [
  [100, 300],
  [15_000, 10],
  [Infinity, 300],
]) {
  const input = new PassThrough();
  const lines = [];
  createInterface({ input, crlfDelay }).on('line', (line) => lines.push(line));
  input.write('one\r');
  await setTimeout(apart);
  input.end('\ntwo\r\n');
  await setTimeout(10);
  console.log(crlfDelay, apart, lines);
}

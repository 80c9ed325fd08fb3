import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

/** The events of all the program's starts, kept in a file that is never synced. */
export const history = existsSync('history') ? readFileSync('history', 'utf8').trim().split('\n') : [];

function note(event: string): void {
  history.push(event);
  appendFileSync('history', `${event}\n`);
}

note('start');
process.on('exit', (code) => note(`exit ${code}`));
if (process.env['HANDLES'] !== undefined)
  process.on('SIGTERM', (signal) => {
    note(signal);
    process.exit(0);
  });

createServer((_request, response) => response.end()).listen(80);

if (history.length === 1)
  setTimeout(() => {
    if (process.env['ENDS'] === 'throw') throw new Error('no way out');
    if (process.env['ENDS'] !== undefined) process.exit(Number(process.env['ENDS']));
  }, 500);

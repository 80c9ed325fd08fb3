import { open, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

/** Whether the server acknowledges a line before it is durable, which is a bug. */
const respondsBeforeSync = process.env['ANSWER'] === 'first';

const journal = await open('journal', 'a');
const folder = await open('.');
await folder.sync();
await folder.close();

/** The lines in the server's journal, for the test. */
export const lines: string[] = (await readFile('journal', 'utf8')).split('\n').slice(0, -1);

createServer((request, response) => {
  const line = request.url?.slice(1) ?? '';
  void journal.appendFile(`${line}\n`).then(async () => {
    lines.push(line);
    if (respondsBeforeSync) response.end();
    await journal.datasync();
    response.end();
  });
}).listen(80);

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import inspector from 'node:inspector';
import { SourceMap } from 'node:module';
import type { SourceMapPayload } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { program } from './program.ts';
import { simulate } from '../script/simulate.ts';

it("maps a debugger's breakpoint in a program to the line in its source file", async () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-debugger-')));
  const file = join(folder, 'main.ts');
  writeFileSync(file, 'interface Unused {}\nexport const sum: number = 1 + 2;\ndebugger;\n');
  const session = new inspector.Session();
  inspector.open(0, '127.0.0.1');
  onTestFinished(() => {
    session.disconnect();
    inspector.close();
    rmSync(folder, { recursive: true });
  });
  const maps = new Map<string, string>();
  const stops: unknown[] = [];
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => maps.set(params.scriptId, params.sourceMapURL ?? ''));
  session.on('Debugger.paused', ({ params }) => {
    const { scriptId = '', lineNumber = 0, columnNumber = 0 } = params.callFrames[0]?.location ?? {};
    const text = Buffer.from(maps.get(scriptId)?.split(',')[1] ?? '', 'base64').toString();
    stops.push(
      text && new SourceMap(JSON.parse(text) as SourceMapPayload).findEntry(lineNumber, columnNumber),
    );
  });
  session.post('Debugger.enable');
  await simulate(1, (world) => world.start('app', program(file)));
  expect(stops).toMatchObject([{ originalSource: pathToFileURL(file).href, originalLine: 2 }]);
});

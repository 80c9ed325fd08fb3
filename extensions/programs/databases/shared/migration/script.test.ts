import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { connectTo } from '../testing/local-socket.ts';
import { scriptLaunch } from './script.ts';

it.runIf(ON_LINUX)(
  'compiles a requested file alone, apart from its JSON, and reports errors with their line',
  async () => {
    const root = temporaryProject({
      'main.ts':
        "record(require('./other'), require('./missing'), require('node:fs'), require('./data.json'), <string>__filename); // @",
      'other.ts': '',
      'data.json': [1],
      'broken.ts': '\nlet = = 1;',
    });
    const channel = await connectTo({ accept: scriptLaunch('bundle.mjs', root).serve });
    const lines = createInterface({ input: channel });
    const compile = async (name: string) => {
      channel.write(`${JSON.stringify({ file: `${root}/${name}`, format: 'cjs' })}\n`);
      return JSON.parse(String(await once(lines, 'line'))) as { code: string; error: string };
    };
    expect(runInNewContext((await compile('main.ts')).code, { require: String, record: Array })).toEqual([
      `${root}/other.ts`,
      './missing',
      'node:fs',
      [1],
      `${root}/main.ts`,
    ]);
    expect((await compile('broken.ts')).error).toContain(`${root}/broken.ts:2: `);
    expect((await compile('none.ts')).error).toContain(`${root}/none.ts:1: Could not resolve`);
  },
);

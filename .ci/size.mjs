import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * `node .ci/size.mjs` prints the numbers of source and test lines and files for each part of the repository.
 */
const PARTS = [
  {
    name: 'the controller cluster',
    files: /^(core\/controller|scenarios|live\/(controller|web|cluster|identity|metrics))\//,
  },
  { name: 'the Raft library', files: /^(core|live)\// },
  { name: 'the simulator', files: /^sim\// },
  { name: 'ordinary programs', files: /^programs\// },
  { name: 'reports', files: /^reports\// },
  { name: 'check', files: /^(check|experiments)\// },
  { name: 'the runner', files: /^runner\// },
  { name: 'the command', files: /^cli\// },
  { name: 'gates and exports', files: /^(gates|exports)\// },
  { name: 'benchmarks, examples, checks', files: /./ },
];
const IS_TEST = /\.test\.ts$|(^|\/)testing\/|^dev\/released\//;

const names = execFileSync('git', ['ls-files', '*.ts', '*.mjs', '*.js'], { encoding: 'utf8' })
  .trim()
  .split('\n');
const files = names.map((name) => ({
  part: PARTS.find((each) => each.files.test(name))?.name,
  isTest: IS_TEST.test(name),
  lines: readFileSync(name, 'utf8').split('\n').length - 1,
}));

/** @param {typeof files} some */
function measure(some) {
  return [false, true].flatMap((isTest) => {
    const chosen = some.filter((file) => file.isTest === isTest);
    return [chosen.reduce((sum, { lines }) => sum + lines, 0), chosen.length];
  });
}

/**
 * @param {string} name
 * @param {readonly (string | number)[]} values
 */
function print(name, values) {
  const columns = values.map((value) => value.toLocaleString('en').padStart(12));
  process.stdout.write(`${name.padEnd(30)}${columns.join('')}\n`);
}

print('', ['lines', 'files', 'test lines', 'test files']);
for (const { name } of PARTS) print(name, measure(files.filter(({ part }) => part === name)));
print('all', measure(files));

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/**
 * `node .ci/size.mjs` prints the numbers of source and test lines and files for each part of the repository.
 */
const PARTS = [
  { name: 'Raft and the controller', files: /^core\// },
  { name: 'the simulator', files: /^sim\// },
  { name: "the cluster's scenarios", files: /^scenarios\// },
  { name: 'the rest of the centre', files: /^(reports|platform|runner|cli|gates|exports)\// },
  { name: 'the extension programs', files: /^extensions\/programs\// },
  { name: 'the extension check', files: /^extensions\/check\// },
  { name: 'the extension live', files: /^extensions\/live\// },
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

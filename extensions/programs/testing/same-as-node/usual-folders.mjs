// The variables that name the temporary folder and the home folder.
import { homedir, tmpdir } from 'node:os';

for (const [name, value] of [
  ['TEMP', '/a'],
  ['TMP', '/b/'],
  ['TMPDIR', '/'],
  ['TMPDIR', ''],
  ['HOME', '/c'],
]) {
  process.env[name] = value;
  console.log(name === 'HOME' ? homedir() : tmpdir());
}

/** For a package that sends Node's version with its requests: it is told the same in each, so that the runs can be compared. */
const node = '22.20.0';
Object.defineProperties(process, {
  version: { value: `v${node}` },
  versions: { value: { ...process.versions, node } },
});

/** Pins the Node version that a package sends with its requests, so that runs on different versions can be compared. */
const node = '22.20.0';
Object.defineProperties(process, {
  version: { value: `v${node}` },
  versions: { value: { ...process.versions, node } },
});

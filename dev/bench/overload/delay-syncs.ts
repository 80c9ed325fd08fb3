/**
 * Delays each `datasync` of this process by the number of milliseconds in a file, which it creates with 0. The function
 * uses nothing from its module, so that another process can run its text.
 */
export async function delaySyncs(file: string): Promise<void> {
  const fs = process.getBuiltinModule('node:fs');
  fs.writeFileSync(file, '0');
  const handle = await fs.promises.open(file);
  const handles = Reflect.getPrototypeOf(handle) as { datasync: () => Promise<void> };
  await handle.close();
  const { datasync } = handles;
  handles.datasync = async function (): Promise<void> {
    await new Promise((over) => setTimeout(over, Number(fs.readFileSync(file, 'utf8'))));
    await datasync.call(this);
  };
}

/** Returns the options with which a new Node process runs {@link delaySyncs} first. */
export function delayingOptions(file: string): readonly string[] {
  const source = `await (${delaySyncs.toString()})(${JSON.stringify(file)});`;
  return ['--import', `data:text/javascript,${encodeURIComponent(source)}`];
}

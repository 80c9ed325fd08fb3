import { expect, it } from 'vitest';
import { streams } from '../../../sim/index.ts';
import { haproxyFiles } from './haproxy-files.ts';
import { tryFile } from './testing/served-clients.ts';
import type { TriedFile } from './testing/served-clients.ts';
import { variedFile } from './testing/varied-files.ts';

const SEED = process.env['HAPROXY_FILES_SEED'] ?? '1';
const FILES = 200;

/** Trying a file is mostly waiting, so several are tried at a time. */
const AT_ONCE = 5;

/** Whether `check-config` calls a file sound for three controllers. */
function isSound({ text }: TriedFile): boolean {
  const reading = haproxyFiles.settingsOf('haproxy.cfg', text);
  if (!('value' in reading)) return false;
  const { purpose, settings } = reading.value;
  return purpose?.isMet === true && (settings as { controllers: number }).controllers === 3;
}

/** Tries generated files until one is accepted by `haproxy -c`. */
async function acceptedFile(number: number): Promise<TriedFile> {
  const stream = streams(SEED).stream(`file ${number}`);
  for (;;) {
    const file = await tryFile(variedFile(stream));
    if (file.outcome !== 'refused') return file;
  }
}

it(
  'no sound file fails in the real HAProxy, and most files that work there are sound (S3.3)',
  { timeout: 1_200_000 },
  async () => {
    const numbers = Array.from({ length: FILES }).keys();
    const files: TriedFile[] = [];
    await Promise.all(
      Array.from({ length: AT_ONCE }, async () => {
        for (const number of numbers) files.push(await acceptedFile(number));
      }),
    );
    const working = files.filter(({ outcome }) => outcome === 'works');
    const failing = files.filter(({ outcome }) => outcome === 'fails');
    const [rightlySound, wronglySound] = [working.filter(isSound), failing.filter(isSound)];
    // Vitest can hide the console of a test that passes.
    process.stdout.write(
      `seed ${SEED}: ${working.length} files work, of which ${rightlySound.length} are sound; ${failing.length} fail, of which ${wronglySound.length} are sound\n`,
    );
    const doubts = working.flatMap(({ text }) => {
      const reading = haproxyFiles.settingsOf('haproxy.cfg', text);
      return 'value' in reading
        ? (reading.ignored?.find(({ incomplete }) => incomplete) ?? [])
        : reading.mistakes;
    });
    expect.soft(wronglySound).toEqual([]);
    expect.soft(working.length).toBeGreaterThanOrEqual(60);
    expect.soft(failing.length).toBeGreaterThanOrEqual(60);
    expect(
      rightlySound.length / working.length,
      doubts.map(({ message }) => message).join('\n'),
    ).toBeGreaterThanOrEqual(0.8);
  },
);

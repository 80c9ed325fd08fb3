import { describe, expect, it } from 'vitest';
import { controller } from '../../../core/controller/index.ts';
import type { ControllerSettings } from '../../../core/controller/index.ts';
import { discardingOutbox } from '../../../core/controller/testing/discarding-outbox.ts';
import { settings as defaults } from '../../../core/controller/testing/settings.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Input } from '../../../sim/index.ts';
import type { ControllerTypes } from '../controller/controller-types.ts';
import { durableChanges } from '../controller/durable-changes.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import { recordedProcess } from './recorded-process.ts';
import type { RecordedStep } from './recorded-step.ts';
import { RecordingReplay } from './replay-recording.ts';

const settings: ControllerSettings = {
  ...defaults,
  discovery: { ...defaults.discovery, bootstrapExpect: 1 },
};

/** Returns the lines of the recording of a controller that bootstraps a cluster by itself, and opens a session. */
function recordSession(): string[] {
  const lines: string[] = [];
  const timers = new Map<number, number>();
  const process = recordedProcess<ControllerTypes>(controller(settings), {
    name: 'ctrl1',
    settings,
    code: '',
    changes: durableChanges,
    epoch: () => 0,
    write(step) {
      lines.push(toExactJson(step));
      for (const effect of step.did) {
        if ('setTimer' in effect) timers.set(effect.setTimer, step.now + effect.max);
        if ('clearTimer' in effect) timers.delete(effect.clearTimer);
      }
    },
  });
  let state = process.start(1, { kind: 'blank' }, 5, 0, discardingOutbox);
  for (let now = 0; now < 30 * SECOND; now += SECOND) {
    const inputs: Input<ControllerTypes>[] = [...timers]
      .filter(([, at]) => at <= now)
      .map(([timer]) => ({ kind: 'timer', timer }));
    if (now === 25 * SECOND)
      inputs.push({ kind: 'request', id: 1, body: { kind: 'open-session', tag: 0, client: 1 } });
    for (const input of inputs) {
      if (input.kind === 'timer') timers.delete(input.timer);
      state = process.step(state, input, now, discardingOutbox);
    }
  }
  return lines;
}

/** Replays the recording, in which `field` replaces the cluster of the session's response. Returns the differences. */
function differencesWith(field: string) {
  const lines = recordSession();
  const changed = lines.map((line) => line.replace(/("kind":"session",[^}]*),"cluster":\d+/, `$1${field}`));
  expect(changed).not.toEqual(lines);
  const replay = new RecordingReplay();
  return changed.flatMap(
    (text, line) => replay.step({ line, step: fromExactJson(text) as RecordedStep }) ?? [],
  );
}

describe('the replay of a recording', () => {
  it('accepts a session without a cluster, as earlier releases have recorded it', () => {
    expect(differencesWith('')).toEqual([]);
  });

  it('reports a session of another cluster', () => {
    expect(differencesWith(',"cluster":1234')).toHaveLength(1);
  });
});

import { expect, it } from 'vitest';
import { FAULT_KINDS } from '../../faults/fault-table.ts';
import { drawnFaults, hasPattern, serviceFaults } from './drawn-faults.ts';
import type { StatedFaults } from './drawn-faults.ts';

it.each<[StatedFaults, string, string, boolean]>([
  [{}, 'blackhole', 'reset terminate dns startup abandon blackhole kill', true],
  [['dns', 'crash'], 'dns', 'dns', false],
  [['powerOutage'], '', '', true],
  [{ except: ['crash', 'dns'] }, 'blackhole', 'reset terminate startup abandon blackhole', false],
  [
    { also: ['reset', 'dns'], except: ['dns', 'blackhole'] },
    'reset',
    'reset terminate startup abandon kill',
    true,
  ],
  [{ except: ['powerOutage', 'kill'] }, 'blackhole', 'reset terminate dns startup abandon blackhole', false],
])('derives the faults of programs and of services from %j', (stated, ofPrograms, ofServices, hasOutages) => {
  expect(serviceFaults(stated, false).join(' ')).toEqual(ofPrograms);
  expect(serviceFaults(stated, true).join(' ')).toEqual(ofServices);
  expect(hasPattern(stated, 'powerOutage')).toEqual(hasOutages);
});

it('leaves out the kinds that other generators draw, and adds those that options imply', () => {
  expect(drawnFaults(['powerOutage', 'dns', 'blackhole', 'cut'], { clientsDown: 1 })).toEqual([
    'cut',
    'clientCrash',
  ]);
  expect(drawnFaults({ except: ['downgrade', 'clientCrash'] }, { clientsDown: 1 })).toEqual([
    ...FAULT_KINDS,
    'upgrade',
  ]);
});

import * as lockstep from 'lockstep';
import * as assert from 'lockstep/assert';
import * as controllers from 'lockstep/controllers';
import * as raft from 'lockstep/raft';
import * as vitest from 'lockstep/vitest';
import * as nodeTest from '../../../gates/runners/node-test.ts';
import * as sim from '../../../sim/index.ts';
import type * as released from './declarations.d.ts';

lockstep satisfies Omit<typeof released.lockstep, 'RandomSource'>;
assert satisfies typeof released.assert;
controllers satisfies typeof released.controllers;
raft satisfies typeof released.raft;
vitest satisfies typeof released.vitest;
nodeTest satisfies typeof released.nodeTest;
sim satisfies Omit<typeof released.sim, 'Stream'>;

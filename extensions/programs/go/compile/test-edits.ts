import { append, prepend, rename } from './source-edits.ts';
import type { Edits } from './source-edits.ts';

/** The edits that only a test binary gets. They call the functions of `overlay/for-tests/`. */
export const TEST_EDITS: Edits = {
  'runtime/debug.go': ['NumCPU', 'GOMAXPROCS', 'SetDefaultGOMAXPROCS'].map((name) => rename(`func ${name}`)),
  'runtime/lock_js.go': [
    ['var events []*event', 'var events = eventStack[:0]'],
    ['e := &event{', 'e := &onlyEvent; *e = event{'],
    ['idleTimeout = &timeoutEvent{', 'idleTimeout = &onlyTimeout; *idleTimeout = timeoutEvent{'],
  ],
  'runtime/proc.go': [
    // The host reads this variable. The runtime would start threads for it.
    ['gogetenv("GOMAXPROCS")', '""'],
    append('pp.goidcache++', 'hostGoroutineCreated(float64(newg.goid))'),
    prepend('func execute(gp *g, inheritTime bool)', 'noteRun(gp)'),
    prepend('func schedule()', 'noteStop()'),
    prepend('func os_beforeExit(exitCode int)', 'watchLeaks(exitCode)'),
  ],
  // A pool would search the empty lists of the other processors, with scheduling points in each.
  'sync/pool.go': [['size := runtime.GOMAXPROCS(0)', 'size := min(1, runtime.GOMAXPROCS(0))']],
  'testing/allocs.go': [
    prepend(
      'func AllocsPerRun(runs int, f func()) (avg float64)',
      'hostCountsAllocations(true); defer hostCountsAllocations(false)',
    ),
  ],
  'testing/example.go': [
    [
      'if chatty.on && chatty.json {',
      'notifyExampleEnd(eg.Name, passed, finished); if chatty.on && chatty.json {',
    ],
  ],
  'testing/fuzz.go': [
    ['\tfn(f)\n', '\tnotifyRunning(&f.common, f.tstate, testBegins); fn(f)\n'],
    append('f.report()', 'notifyEnd(&f.common)'),
  ],
  'testing/run_example_wasm.go': [['eg.F()', 'hostTestEvent(eg.Name, testBegins); restartAlarm(); eg.F()']],
  'testing/testing.go': [
    ['registerCover(deps.', 'announceTests(deps, tests, fuzzTargets, examples); registerCover(deps.'],
    prepend('func (m *M) Run() (code int)', 'runningMain = m; defer settle()'),
    append('exampleOk := runExamples(m.deps.MatchString, m.examples)', 'hostTestsEnd()'),
    prepend('func (c *common) Fail()', 'notify(c, testFails)'),
    ['\tfn(t)\n', '\tnotifyRunning(&t.common, t.tstate, testBegins); fn(t)\n'],
    ['t.signal <- true ', 'notify(&t.common, testPauses); t.signal <- true '],
    append('parallelStart.Add(1)', 'notifyRunning(&t.common, t.tstate, testContinues)'),
    append('t.report()', 'notifyEnd(&t.common)'),
  ],
};

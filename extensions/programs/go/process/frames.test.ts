import { expect, it } from 'vitest';
import { ownFrames } from './frames.ts';

const PACKAGES = new Set([
  ...['example.com/app/log', 'example.com/app/catalog', 'go.etcd.io/raft/v3'],
  ...['go.uber.org/zap', 'go.uber.org/zap/zapcore', 'github.com/sirupsen/logrus', 'k8s.io/klog/v2'],
]);

const isOwn = (name: string, place = 'a.go:1'): boolean =>
  ownFrames([{ name, place }], PACKAGES).length === 1;

it.each([
  'panic',
  'runtime.gopanic',
  'log.Panicf',
  'net/http.(*conn).serve',
  'go.uber.org/zap/zapcore.(*CheckedEntry).Write',
  'github.com/sirupsen/logrus.(*Entry).log',
  'k8s.io/klog/v2.(*loggingT).output',
  'go.etcd.io/raft/v3.(*DefaultLogger).Panicf',
  'example.com/app/log.Fatalf',
])('skips the frame %s of a runtime or a logger', (name) => {
  expect(isOwn(name)).toBe(false);
});

it.each([
  'main.main',
  'example.com/app/log.(*Segment).Append',
  'example.com/app/catalog.Open',
  'go.etcd.io/raft/v3.(*raftLog).commitTo',
])('keeps the frame %s of the program', (name) => {
  expect(isOwn(name)).toBe(true);
});

it('skips the generated main function of a test', () => {
  expect(isOwn('main.main', '_testmain.go:46')).toBe(false);
});

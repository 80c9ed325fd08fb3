/** With these values, a short run takes snapshots, sends them to members that lag, and compacts in several batches. */
const SETTINGS = {
  'snapshot-count': 10,
  'snapshot-catchup-entries': 3,
  'compaction-batch-limit': 10,
  'watch-progress-notify-interval': 2e9, // nanoseconds
  'log-level': 'error',
};

/** Returns the configuration file of a member. The names of the members are their host names. */
export function configurationOf(name: string, members: readonly string[], settings: object): string {
  return JSON.stringify({
    name,
    'data-dir': '/data',
    'initial-cluster': members.map((each) => `${each}=http://${each}:2380`).join(),
    'listen-peer-urls': 'http://0.0.0.0:2380',
    'listen-client-urls': 'http://0.0.0.0:2379',
    'initial-advertise-peer-urls': `http://${name}:2380`,
    'advertise-client-urls': `http://${name}:2379`,
    'enable-grpc-gateway': true,
    ...SETTINGS,
    ...settings,
  });
}

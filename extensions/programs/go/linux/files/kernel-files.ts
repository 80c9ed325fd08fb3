/**
 * The files that Go's runtime, its standard library and common libraries read for metrics, limits and the processor's
 * features. All of them do without. `self` also stands for the process's own id.
 */
const OPTIONAL_FILES = [
  /^\/proc\/self\/(?:auxv|cgroup|fd|maps|mountinfo|stat)$/,
  /^\/proc\/(?:cpuinfo|sys\/net\/core\/somaxconn)$/,
  /^\/sys\/(?:devices\/system\/cpu|fs\/cgroup|kernel\/mm)(?:\/|$)/,
];

/** The folder of a process other than init. The machine has none, so Linux would lack it too. */
const OTHER_PROCESS = /^\/proc\/(?!1\b)\d+(?:\/|$)/;

/** Whether a path in `/proc` or `/sys` may exist on Linux, and a program may act differently without it. */
export function isNeededKernelFile(path: string, pid: number): boolean {
  const own = path.replace(new RegExp(`^/proc/${pid}(?=/|$)`), '/proc/self');
  return (
    /^\/(?:proc|sys)(?:\/|$)/.test(own) && ![OTHER_PROCESS, ...OPTIONAL_FILES].some((each) => each.test(own))
  );
}

/** The packages of Go's standard library whose tests run, with the fewest that must pass. A skipped test does not. */
export const MIN_PASSED = {
  context: 46,
  net: 246,
  'net/http': 595,
  os: 239,
  'os/signal': 17,
  'path/filepath': 50,
  sync: 51,
  time: 177,
};

/** The tests that fail or are not run with `-short`, by their cause and their package. */
export const KNOWN_FAILURES: Readonly<Record<string, Readonly<Partial<Record<string, readonly string[]>>>>> =
  {
    'there are no other processes': {
      net: ['TestSplice'],
      'net/http': ['TestCmdGoNoHTTPServer', 'TestLinuxSendfile', 'TestOmitHTTP2Vet'],
      os: [
        'TestErrProcessDone',
        'TestExecutable',
        'TestExecutableDeleted',
        'TestFileChdirTestlog',
        'TestFindProcessViaPidfd',
        'TestGetppid',
        'TestHostname',
        'TestKillFindProcess',
        'TestKillStartProcess',
        'TestProcessAlreadyDone',
        'TestProcessReleaseTwice',
        'TestProcessWithHandleLinux',
        'TestReadNonblockingFd',
        'TestStartProcess',
        'TestStartProcessWithPidfd',
        'TestStatStdin',
        'TestStdPipe',
        'TestUNIXProcessAlive',
      ],
      'os/signal': ['TestAtomicStop', 'TestDetectNohup', 'TestNotifyContextNotifications'],
      sync: ['TestIssue76126', 'TestMutexMisuse'],
    },
    'there are no threads': { 'os/signal': ['TestAllThreadsSyscallSignals'] },
    'there is no /proc': {
      os: ['TestDirFSReadFileProc', 'TestProcCopy', 'TestReadDirFD', 'TestReadFileProc'],
    },
    'there are no named pipes and no terminals': {
      os: ['TestFIFONonBlockingEOF', 'TestFifoEOF', 'TestTTYClose'],
    },
    'the times of files have microseconds': { os: ['TestRootChtimes'] },
    'there is no IPv6 beside ::1': { net: ['TestInterfaceAddrs', 'TestInterfaceUnicastAddrs'] },
    'an unknown host is reported': { net: ['TestDNSErrorUnwrap'] },
  };

import type { ApiTable } from './table-types.ts';

/** Node's modules for the machine: its files, processes, threads and clock. */
export const SYSTEM_MODULES: ApiTable = {
  child_process: { simulated: 'ChildProcess exec execFile execFileSync execSync fork spawn spawnSync' },
  'child_process.ChildProcess.prototype': { simulated: '[Symbol.dispose] kill ref unref', refused: 'spawn' },
  cluster: {
    simulated: `Worker disconnect fork isMaster isPrimary isWorker schedulingPolicy settings setupMaster
      setupPrimary worker workers`,
  },
  'cluster.Worker.prototype': { simulated: 'destroy disconnect isConnected isDead kill send' },
  console: {
    simulated: `Console assert clear context count countReset createTask debug dir dirxml error group groupCollapsed
      groupEnd info log profile profileEnd table time timeEnd timeLog timeStamp trace warn`,
  },
  'console.Console.prototype': {
    pure: 'assert clear debug dir dirxml error group groupCollapsed groupEnd info log table trace warn',
    simulated: 'count countReset time timeEnd timeLog',
  },
  fs: {
    pure: 'lchmod lchmodSync',
    simulated: `Dir Dirent FileReadStream FileWriteStream ReadStream Stats Utf8Stream WriteStream access
      accessSync appendFile appendFileSync chmod chmodSync chown chownSync close closeSync constants copyFile
      copyFileSync cp cpSync createReadStream createWriteStream exists existsSync fchmod fchmodSync fchown
      fchownSync fdatasync fdatasyncSync fstat fstatSync fsync fsyncSync ftruncate ftruncateSync futimes
      futimesSync glob globSync lchown lchownSync link linkSync lstat lstatSync lutimes lutimesSync mkdir
      mkdirSync mkdtemp mkdtempDisposableSync mkdtempSync open openAsBlob openSync opendir opendirSync
      promises read readFile readFileSync readSync readdir readdirSync readlink readlinkSync readv readvSync
      realpath realpathSync rename renameSync rm rmSync rmdir rmdirSync stat statSync statfs statfsSync
      symlink symlinkSync truncate truncateSync unlink unlinkSync unwatchFile utimes utimesSync watch
      watchFile write writeFile writeFileSync writeSync writev writevSync`,
    refused: 'mkstemp mkstempSync openAsBlobSync',
  },
  'fs.realpath': { simulated: 'native' },
  'fs.realpathSync': { simulated: 'native' },
  'fs.Dirent.prototype': {
    simulated: 'isBlockDevice isCharacterDevice isDirectory isFIFO isFile isSocket isSymbolicLink',
  },
  'fs.Stats.prototype': {
    simulated: `atime atimeInstant birthtime birthtimeInstant ctime ctimeInstant isBlockDevice
      isCharacterDevice isDirectory isFIFO isFile isSocket isSymbolicLink mtime mtimeInstant`,
  },
  'fs.ReadStream.prototype': { simulated: 'autoClose close open pending' },
  'fs.WriteStream.prototype': { simulated: 'autoClose close destroySoon open pending' },
  'fs.Utf8Stream.prototype': {
    simulated: `[Symbol.dispose] append contentMode destroy end fd file flush flushSync fsync maxLength
      minLength mkdir mode periodicFlush reopen sync write writing`,
  },
  'fs.Dir.prototype': {
    simulated: `[Symbol.asyncDispose] [Symbol.asyncIterator] [Symbol.dispose] close closeSync entries path
      read readSync`,
  },
  'fs.promises': {
    simulated: `access appendFile chmod chown constants copyFile cp glob lchmod lchown link lstat lutimes
      mkdir mkdtemp mkdtempDisposable open opendir readFile readdir readlink realpath rename rm rmdir stat
      statfs symlink truncate unlink utimes watch writeFile`,
    refused: 'mkstemp',
  },
  module: {
    pure: 'SourceMap builtinModules isBuiltin stripTypeScriptTypes',
    simulated: `Module constants createRequire enableCompileCache findPackageJSON findSourceMap flushCompileCache
      getCompileCacheDir getSourceMapsSupport globalPaths register setSourceMapsSupport syncBuiltinESMExports
      wrap wrapper`,
    refused: 'registerHooks runMain',
  },
  'module.prototype': { simulated: 'isPreloading load parent require' },
  'module.SourceMap.prototype': { pure: 'findEntry findOrigin lineLengths payload' },
  os: {
    simulated: `arch availableParallelism constants cpus devNull endianness freemem getPriority homedir
      hostname loadavg machine networkInterfaces platform release setPriority tmpdir totalmem type uptime
      userInfo version`,
  },
  perf_hooks: {
    pure: 'Performance constants importHistogram',
    simulated: `PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
      PerformanceObserverEntryList PerformanceResourceTiming createHistogram eventLoopUtilization
      monitorEventLoopDelay performance timerify`,
    refused: 'createSlidingWindowHistogram',
  },
  process: {
    pure: 'allowedNodeEnvironmentFlags release version',
    simulated: `arch argv argv0 availableMemory binding channel chdir config connected
      constrainedMemory cpuUsage cwd debugPort disconnect dlopen domain emitWarning env execArgv execPath
      exit exitCode features finalization getActiveResourcesInfo getBuiltinModule getegid geteuid getgid
      getgroups getuid hasUncaughtExceptionCaptureCallback hrtime initgroups kill loadEnvFile mainModule
      memoryUsage moduleLoadList nextTick noDeprecation noProcessWarnings openStdin pid platform ppid reallyExit ref report
      resourceUsage send setSourceMapsEnabled setUncaughtExceptionCaptureCallback setegid seteuid setgid
      setgroups setuid sourceMapsEnabled stderr stdin stdout threadCpuUsage throwDeprecation title
      traceDeprecation traceProcessWarnings umask unref uptime versions`,
    refused: 'abort addUncaughtExceptionCaptureCallback execve',
  },
  'process.memoryUsage': { simulated: 'rss' },
  'process.finalization': { simulated: 'register registerBeforeExit unregister' },
  'process.hrtime': { simulated: 'bigint' },
  'process.report': {
    simulated: `compact directory excludeNetwork filename getReport reportOnFatalError reportOnSignal
      reportOnUncaughtException signal writeReport`,
    refused: 'excludeEnv',
  },
  timers: {
    simulated: `clearImmediate clearInterval clearTimeout promises setImmediate setInterval
      setTimeout`,
  },
  'timers.promises': { simulated: 'scheduler setImmediate setInterval setTimeout' },
  'timers.promises.scheduler': { simulated: 'wait yield' },
  tty: { simulated: 'ReadStream WriteStream isatty' },
  'tty.ReadStream.prototype': { refused: 'setRawMode' },
  'tty.WriteStream.prototype': {
    simulated: 'getColorDepth hasColors',
    refused: 'clearLine clearScreenDown cursorTo getWindowSize isTTY moveCursor',
  },
  v8: {
    pure: `DefaultDeserializer DefaultSerializer Deserializer Serializer cachedDataVersionTag deserialize
      serialize startupSnapshot`,
    simulated: `GCProfiler getHeapCodeStatistics getHeapSpaceStatistics getHeapStatistics promiseHooks
      setFlagsFromString setHeapSnapshotNearHeapLimit`,
    refused: `getCppHeapStatistics getHeapSnapshot isStringOneByteRepresentation queryObjects
      setHeapProfileNearHeapLimit startCpuProfile startHeapProfile stopCoverage takeCoverage
      writeHeapSnapshot`,
  },
  'v8.Serializer.prototype': {
    pure: `releaseBuffer transferArrayBuffer writeDouble writeHeader writeRawBytes writeUint32 writeUint64
      writeValue`,
  },
  'v8.Deserializer.prototype': {
    pure: `getWireFormatVersion readDouble readHeader readRawBytes readUint32 readUint64 readValue
      transferArrayBuffer`,
  },
  'v8.promiseHooks': { refused: 'createHook onAfter onBefore onInit onSettled' },
  'v8.startupSnapshot': {
    pure: 'addDeserializeCallback addSerializeCallback isBuildingSnapshot setDeserializeMainFunction',
  },
  'v8.GCProfiler.prototype': { simulated: '[Symbol.dispose] start stop' },
  vm: {
    pure: 'constants isContext',
    simulated: `Script compileFunction createContext createScript runInContext runInNewContext
      runInThisContext`,
    refused: 'measureMemory',
  },
  'vm.Script.prototype': { simulated: 'createCachedData runInContext runInNewContext runInThisContext' },
  worker_threads: {
    pure: 'isMarkedAsUntransferable markAsUncloneable markAsUntransferable',
    simulated: `BroadcastChannel MessageChannel MessagePort Worker getEnvironmentData isInternalThread
      isMainThread locks moveMessagePortToContext parentPort postMessageToThread receiveMessageOnPort resourceLimits
      setEnvironmentData threadId threadName workerData`,
  },
  'worker_threads.Worker.prototype': {
    simulated: `[Symbol.asyncDispose] postMessage ref resourceLimits stderr stdin stdout terminate threadId
      threadName unref`,
    refused: 'cpuUsage getHeapSnapshot getHeapStatistics startCpuProfile startHeapProfile',
  },
  'worker_threads.locks': { simulated: 'query request' },
  sqlite: { simulated: 'Database DatabaseSync Statement StatementSync backup constants', refused: 'Session' },
  'sqlite.Database.prototype': {
    simulated: `[Symbol.dispose] aggregate close createTagStore deserialize enableDefensive exec function
      location open prepare serialize`,
    refused: 'applyChangeset createModule createSession enableLoadExtension loadExtension setAuthorizer',
  },
  'sqlite.Statement.prototype': {
    simulated: `[Symbol.dispose] all close columns get iterate run setAllowBareNamedParameters
      setAllowUnknownNamedParameters setReadBigInts setReturnArrays`,
    refused: 'resetStats stat',
  },
  'sqlite.DatabaseSync.prototype': {
    simulated: `[Symbol.dispose] aggregate close createTagStore deserialize enableDefensive exec function
      location open prepare serialize`,
    refused: 'applyChangeset createModule createSession enableLoadExtension loadExtension setAuthorizer',
  },
  'sqlite.StatementSync.prototype': {
    simulated: `[Symbol.dispose] all close columns get iterate run setAllowBareNamedParameters
      setAllowUnknownNamedParameters setReadBigInts setReturnArrays`,
    refused: 'resetStats stat',
  },
  unexported: { simulated: 'FileHandle Histogram Immediate Timeout' },
  'unexported.FileHandle': { refused: 'isFileHandle' },
  'unexported.FileHandle.prototype': {
    simulated: `[Symbol.asyncDispose] addListener appendFile chmod chown createReadStream createWriteStream
      datasync emit eventNames fd getMaxListeners listenerCount listeners off on once prependListener
      prependOnceListener rawListeners read readFile readLines readableWebStream readv removeAllListeners
      removeListener setMaxListeners stat sync truncate utimes write writeFile writev`,
    refused: 'getAsyncId',
  },
  'unexported.Histogram.prototype': {
    pure: `add burnRate ccdf cdf cliffsD cohensD count countAt countBigInt diff ewmaErrorRate ewmaMean
      ewmaStddev exceeds exceedsBigInt export ksTest kurtosis linearBuckets logBuckets mannWhitneyTest max
      maxBigInt mean meanCI min minBigInt percentile percentileBigInt percentileCI percentiles percentilesAt
      percentilesBigInt qrde record recordCorrected reset resetCount skewness snapshot stddev subtract toJSON
      welchTest`,
    simulated: 'recordDelta',
  },
  'unexported.Immediate.prototype': { simulated: '[Symbol.dispose] hasRef ref unref' },
  'unexported.Timeout.prototype': { simulated: '[Symbol.dispose] close hasRef ref refresh unref' },
};

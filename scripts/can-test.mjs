// Run before the tests, which use a POSIX shell, signals and Unix sockets.
if (process.platform === 'win32') {
  console.error('The tests need Linux or macOS. On Windows, run them in WSL.')
  process.exitCode = 1
}

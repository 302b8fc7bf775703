using System.Runtime.InteropServices;
using Garnet;

// A job store for machines without redis-server: Garnet on a loopback port, with its files in one folder. Garnet adds
// 90 MB, so it is a separate program that 'cluster up' starts.
if (args is not ["--port", var port, "--folder", var folder] || !ushort.TryParse(port, out var number) || number == 0)
{
    Console.Error.WriteLine("usage: ScenarioGrid.Garnet --port PORT --folder FOLDER");
    return 2;
}

using var stopRequested = new ManualResetEventSlim();
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, RequestStop);
using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, RequestStop);
Directory.CreateDirectory(folder);

// lua-transaction-mode makes scripts atomic, as they are in Redis. aof-commit-wait with a frequency of 0 flushes each
// write to disk before the reply, like 'appendfsync always'. A thread blocks during the flush, so there are enough
// threads for all connections of a small cluster.
string[] options =
[
    "--bind", "127.0.0.1", "--port", port, "--device-type", "RandomAccess", "--memory", "512m", "--index", "16m",
    "--storage-tier", "true", "--logdir", folder, "--checkpointdir", folder, "--recover", "true",
    "--aof", "true", "--aof-commit-freq", "0", "--aof-commit-wait", "true",
    "--lua", "true", "--lua-transaction-mode", "true", "--minthreads", "64", "--miniothreads", "64", "-q",
];
using var server = new GarnetServer(options);
server.Start();
Console.WriteLine($"ready on 127.0.0.1:{port}");
stopRequested.Wait();
return 0;

void RequestStop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stopRequested.Set();
}

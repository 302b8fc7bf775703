using System.Runtime.InteropServices;
using Garnet;

// A job store for machines without redis-server: Garnet on a loopback port, with its files in one folder. It is a
// separate project, so that a build of the CLI does not have to download Garnet's packages.
if (args is not [var port, var folder, ..] || args.Length > 3 || !ushort.TryParse(port, out var number) || number == 0)
{
    Console.Error.WriteLine("usage: ScenarioGrid.Garnet PORT FOLDER [PASSWORD-FILE]");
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
string[] access = args is [_, _, var file] ? ["--auth", "Password", "--password", File.ReadAllText(file).Trim()] : [];
using var server = new GarnetServer([.. options, .. access]);
server.Start();
Console.WriteLine($"ready on 127.0.0.1:{port}");
stopRequested.Wait();
return 0;

void RequestStop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stopRequested.Set();
}

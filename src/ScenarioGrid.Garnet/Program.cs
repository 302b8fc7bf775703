using System.Net.Sockets;
using System.Runtime.InteropServices;
using ScenarioGrid.Garnet;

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

// Connections wait for each other on threads of the pool, and a commit needs a further one.
ThreadPool.SetMinThreads(64, 64);
try
{
    var password = args is [_, _, var file] ? File.ReadAllText(file).Trim() : null;
    using var store = DurableStore.Start(number, Directory.CreateDirectory(folder).FullName, password);
    Console.WriteLine($"ready on 127.0.0.1:{port}");
    stopRequested.Wait();
    return 0;
}
catch (Exception e) when (e is IOException or SocketException or UnauthorizedAccessException)
{
    Console.Error.WriteLine(e.Message);
    return 1;
}

void RequestStop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stopRequested.Set();
}

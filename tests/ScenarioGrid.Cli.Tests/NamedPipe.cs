using System.Diagnostics;

namespace ScenarioGrid.Cli.Tests;

/// <summary>A named pipe in place of a file. It blocks a process that reads the file inside a system call, so a test
/// can signal the process at a known point however fast or slow the machine is.</summary>
internal static class NamedPipe
{
    /// <summary>Creates the pipe and its folder.</summary>
    public static void Create(string path)
    {
        Skip.If(OperatingSystem.IsWindows(), "needs mkfifo");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var mkfifo = Process.Start("mkfifo", [path]);
        mkfifo.WaitForExit();
        Assert.Equal(0, mkfifo.ExitCode);
    }

    /// <summary>Waits until a process opens the pipe. That process stays blocked until the stream is closed.</summary>
    public static Task<FileStream> WaitForReaderAsync(string path) =>
        Task.Run(() => new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
            .WaitAsync(CliProcess.HangLimit);
}

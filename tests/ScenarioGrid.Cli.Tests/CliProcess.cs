using System.Diagnostics;
using System.Text;

namespace ScenarioGrid.Cli.Tests;

/// <summary>The CLI running as a child process with closed standard input. Disposal kills it.</summary>
internal sealed class CliProcess : IDisposable
{
    /// <summary>The time after which a process counts as hung. No test may need a noticeable part of it.</summary>
    public static readonly TimeSpan HangLimit = TimeSpan.FromMinutes(4);

    private readonly Process _process;
    private readonly StringBuilder _error = new();
    private readonly List<(string Text, TaskCompletionSource Seen)> _awaited = [];
    private readonly Task<string> _out;
    private readonly Task _reading;

    private CliProcess(ProcessStartInfo start)
    {
        _process = ChildProcess.Start(start);
        _process.StandardInput.Close();
        _out = _process.StandardOutput.ReadToEndAsync();
        _reading = ReadErrorAsync();
    }

    public int Id => _process.Id;

    /// <summary>Starts the CLI.</summary>
    public static CliProcess Start(params string[] args) => StartWith(new Dictionary<string, string>(), args);

    /// <summary>Starts the CLI with additional environment variables.</summary>
    public static CliProcess StartWith(Dictionary<string, string> environment, params string[] args) =>
        // A shell may have started the tests in the background with SIGINT ignored, which children would inherit.
        OperatingSystem.IsLinux()
            ? Launch("env", environment, ["--default-signal=INT", "dotnet", "exec", Dll, .. args])
            : Launch("dotnet", environment, ["exec", Dll, .. args]);

    /// <summary>Starts the CLI in a working directory.</summary>
    public static CliProcess StartIn(string folder, params string[] args) =>
        Launch("dotnet", [], ["exec", Dll, .. args], folder);

    /// <summary>Runs a shell command in which "$SG" starts the CLI.</summary>
    public static CliProcess StartShell(string line)
    {
        Skip.IfNot(OperatingSystem.IsLinux(), "needs bash and the GNU tools");
        return Launch("bash", new Dictionary<string, string> { ["SG"] = $"dotnet exec {Dll}", ["SG_DLL"] = Dll },
            ["-c", line]);
    }

    /// <summary>Completes when a line of standard error contains the text.</summary>
    public async Task WaitForMessageAsync(string text)
    {
        var seen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_awaited)
        {
            if (_error.ToString().Contains(text, StringComparison.Ordinal))
            {
                return;
            }

            _awaited.Add((text, seen));
        }

        var first = await Task.WhenAny(seen.Task, _reading).WaitAsync(HangLimit);
        Assert.True(first == seen.Task || seen.Task.IsCompleted, $"'{text}' was not printed. Output:\n{_error}");
    }

    /// <summary>Sends a signal such as INT or KILL.</summary>
    public void Signal(string name)
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix signals");
        using var kill = Process.Start(
            "kill", [$"-{name}", Id.ToString(System.Globalization.CultureInfo.InvariantCulture)])!;
        kill.WaitForExit();
    }

    /// <summary>Waits for the process to exit.</summary>
    /// <param name="timeout">The timeout, or null for <see cref="HangLimit"/>.</param>
    public async Task<CliResult> WaitForExitAsync(TimeSpan? timeout = null)
    {
        using var limit = new CancellationTokenSource(timeout ?? HangLimit);
        await _process.WaitForExitAsync(limit.Token);
        await _reading.WaitAsync(limit.Token);
        return new CliResult(_process.ExitCode, await _out.WaitAsync(limit.Token), _error.ToString());
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
            _process.WaitForExit();
        }

        _process.Dispose();
    }

    private static string Dll => Path.Combine(AppContext.BaseDirectory, "ScenarioGrid.Cli.dll");

    private static CliProcess Launch(
        string program, Dictionary<string, string> environment, string[] args, string folder = "")
    {
        var start = new ProcessStartInfo(program, args)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = folder,
        };

        // As in the test processes, profile-guided optimisation costs more time than it saves in a short run.
        start.Environment["DOTNET_TieredPGO"] = "0";
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        return new CliProcess(start);
    }

    private async Task ReadErrorAsync()
    {
        while (await _process.StandardError.ReadLineAsync() is { } line)
        {
            lock (_awaited)
            {
                _error.Append(line).Append('\n');
                foreach (var (_, seen) in _awaited.Where(a => line.Contains(a.Text, StringComparison.Ordinal)))
                {
                    seen.TrySetResult();
                }
            }
        }
    }
}

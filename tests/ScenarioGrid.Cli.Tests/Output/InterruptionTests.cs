using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>Commands end after a signal or a timeout even while they are blocked in code that ignores both.</summary>
[Trait("Length", "Long")]
public sealed class InterruptionTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly string _manifest;

    public InterruptionTests()
    {
        _manifest = Path.Combine(_folder["blocked"], "manifest.json");
        NamedPipe.Create(_manifest);
    }

    public void Dispose() => _folder.Dispose();

    [SkippableTheory]
    [InlineData("TERM", "query", "select 1")]
    [InlineData("INT", "query", "select 1")]
    [InlineData("TERM", "export")]
    public async Task One_signal_ends_a_blocked_command(string signal, string command, params string[] arguments)
    {
        using var child = CliProcess.Start([command, "blocked", .. arguments, "--runs", _folder.Path]);
        await using var pipe = await NamedPipe.WaitForReaderAsync(_manifest);

        child.Signal(signal);

        (await child.WaitForExitAsync()).Expect(ExitCode.Interrupted);
    }

    [SkippableFact]
    public async Task The_timeout_of_a_query_includes_opening_the_run_and_leaves_no_temporary_files()
    {
        var temporary = Directory.CreateDirectory(_folder["temporary"]);
        using var child = CliProcess.StartWith(
            new() { ["TMPDIR"] = temporary.FullName },
            "query", "blocked", "select 1", "--timeout", "0.1s", "--runs", _folder.Path);

        (await child.WaitForExitAsync()).Expect(ExitCode.TimedOut);

        Assert.Empty(temporary.GetDirectories("scenariogrid-*"));
    }
}

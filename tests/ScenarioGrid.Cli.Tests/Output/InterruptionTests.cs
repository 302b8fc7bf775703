using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Output;

/// <summary>Commands end after a signal even while they are blocked in code that ignores it.</summary>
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
    [InlineData("TERM")]
    [InlineData("INT")]
    public async Task One_signal_ends_a_blocked_command(string signal)
    {
        using var child = CliProcess.Start("export", "blocked", "--runs", _folder.Path);
        await using var pipe = await NamedPipe.WaitForReaderAsync(_manifest);

        child.Signal(signal);

        (await child.WaitForExitAsync()).Expect(ExitCode.Interrupted);
    }
}

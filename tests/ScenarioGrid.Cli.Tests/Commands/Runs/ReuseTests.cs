using ScenarioGrid.Cli.Output;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

[Trait("Length", "Long")]
public sealed class ReuseTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private string Store => _folder["cache/scenariogrid/simulations"];

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    public async Task Runs_share_a_private_store_that_verify_does_not_use()
    {
        Skip.If(OperatingSystem.IsWindows(), "the user's cache cannot be redirected");
        await Task.WhenAll(RunAsync("first"), RunAsync("concurrent"));

        var again = await RunAsync("again");

        Assert.Contains("simulated before", again.ErrorLines[0], StringComparison.Ordinal);
        Assert.All(ReadManifest("again").Phases!, phase => Assert.Equal(0, phase.PathTicks));
        Assert.Equal(ReadEvidence("first"), ReadEvidence("again"));
        Assert.Equal(ReadEvidence("first"), ReadEvidence("concurrent"));
        Assert.Empty(Directory.GetFiles(_folder["runs/first"], "*.values"));
        if (!OperatingSystem.IsWindows())
        {
            const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            Assert.Equal(Owner, File.GetUnixFileMode(Store));
        }

        Directory.Delete(Store, recursive: true);
        await StartAsync("verify", "again");
        Assert.False(Directory.Exists(Store));
    }

    private RunManifest ReadManifest(string id) => RunManifest.Read(_folder[$"runs/{id}/{RunLayout.Manifest}"]);

    private byte[] ReadEvidence(string id) => File.ReadAllBytes(_folder[$"runs/{id}/{RunLayout.Evidence}"]);

    private Task<CliResult> RunAsync(string id) => StartAsync("run", SmallRun.File, "--id", id, "--workers", "1");

    private async Task<CliResult> StartAsync(params string[] args)
    {
        var environment = new Dictionary<string, string>
        {
            ["XDG_CACHE_HOME"] = _folder["cache"],
            [UserCache.ReuseVariable] = "1",
        };
        using var process = CliProcess.StartWith(environment, [.. args, "--runs", _folder["runs"]]);
        return (await process.WaitForExitAsync()).Expect(ExitCode.Ok);
    }
}

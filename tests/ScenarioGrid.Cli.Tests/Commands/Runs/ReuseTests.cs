using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Simulation;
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

    [SkippableFact]
    [Trait("Run", "Nightly")]
    public async Task A_search_reuses_its_rounds_and_survives_a_damaged_store()
    {
        Skip.If(OperatingSystem.IsWindows(), "the user's cache cannot be redirected");
        await BalanceAsync("first");
        var files = Directory.GetFiles(Store);

        // Every simulation would add to the store.
        await BalanceAsync("again");
        Assert.NotEmpty(files);
        Assert.Equal(files.Order(), Directory.GetFiles(Store).Order());

        foreach (var file in files)
        {
            var bytes = await File.ReadAllBytesAsync(file);
            bytes.AsSpan(bytes.Length / 3, bytes.Length / 3).Fill(0x55);
            await File.WriteAllBytesAsync(file, bytes);
        }

        await BalanceAsync("damaged");
        Assert.True(Directory.GetFiles(Store).Length > files.Length);
        string[] later = ["again", "damaged"];
        Assert.All(later, id => Assert.Equal(ReadManifest("first").ResultHash, ReadManifest(id).ResultHash));
        Assert.All(later, id => Assert.Equal(ReadEvidence("first"), ReadEvidence(id)));
    }

    [SkippableFact]
    [Trait("Run", "Nightly")]
    public async Task More_paths_are_added_to_those_in_the_run_folder_on_a_machine_without_a_cache()
    {
        Skip.If(OperatingSystem.IsWindows(), "the user's cache cannot be redirected");
        await RunAsync("first");
        Directory.Delete(Store, recursive: true);

        await StartAsync("resume", "first", "--paths", "128");

        long CountSwept(string id) => ReadManifest(id).Phases!.Single(phase => phase.Name == WorkMeter.Sweep).PathTicks;
        Assert.Equal(CountSwept("first"), CountSwept("small-01"));
        Assert.Empty(Directory.GetFiles(_folder["runs/small-01"], "*.values"));
    }

    private Task<CliResult> BalanceAsync(string id) =>
        StartAsync("balance", SmallRun.File, "--id", id, "--workers", "1", "--cluster", "none");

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

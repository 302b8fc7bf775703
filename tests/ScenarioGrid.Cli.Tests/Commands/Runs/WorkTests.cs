using ScenarioGrid.Cli.Commands.Authoring;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>The work that a run records in its manifest.</summary>
[Trait("Run", "Nightly")]
public sealed class WorkTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public static TheoryData<string> Examples =>
        ["whole-systems/balance", "lending/cap-increase", .. Template.All.Select(t => $"templates/{t.Name}")];

    public void Dispose() => _folder.Dispose();

    // One thread computes the smaller run, and a silo the larger one.
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(64, 1)]
    [InlineData(256, 1)]
    [InlineData(256, 3)]
    public async Task Every_path_tick_of_the_sweep_is_counted_once(int paths, int workers)
    {
        var phases = await RunAsync(SmallRun.File, "--paths", $"{paths}", "--workers", $"{workers}");

        Assert.Equal([WorkMeter.StartUp, WorkMeter.Sweep], phases.Take(2).Select(phase => phase.Name));
        Assert.Equal(12L * paths * 240, phases[1].PathTicks);
        Assert.Equal(WorkMeter.Report, phases[^1].Name);
        Assert.NotEqual(0, phases[^1].PathTicks);
        Assert.NotEqual(0, phases.Skip(1).Sum(phase => phase.CpuSeconds));
    }

    [Fact]
    public async Task Later_work_starts_with_the_recorded_speed_of_the_sweep()
    {
        await RunAsync(SmallRun.File, "--paths", "8");
        var manifest = RunManifest.Read(_folder["work/manifest.json"]);
        PhaseWork[] phases = [new(WorkMeter.StartUp, 0, 5), new(WorkMeter.Sweep, 1000, 2), new(WorkMeter.Report, 1, 3)];

        Assert.Equal(0.002, (manifest with { Phases = phases }).GetSweepRate().SecondsPerPathTick);
        Assert.Equal(0, (manifest with { Phases = null }).GetSweepRate().SecondsPerPathTick);
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Examples))]
    public async Task The_path_ticks_of_each_phase_match_their_snapshot(string example)
    {
        var phases = await RunAsync(Repository.Path("examples", $"{example}.yaml"));

        var counts = string.Concat(phases.Skip(1).Select(phase => $"{phase.PathTicks,12:N0} {phase.Name}\n"));
        var snapshot = Repository.Path("tests", "ScenarioGrid.Cli.Tests", "Work", $"{Path.GetFileName(example)}.txt");
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS") == "1")
        {
            await File.WriteAllTextAsync(snapshot, counts);
        }

        Assert.Equal(await File.ReadAllTextAsync(snapshot), counts);
    }

    private async Task<IReadOnlyList<PhaseWork>> RunAsync(params string[] arguments)
    {
        var ended = await ConsoleRun.RunAsync(["run", .. arguments, "--runs", _folder.Path, "--id", "work"]);
        var manifest = RunManifest.Read(Path.Combine(_folder["work"], "manifest.json"));
        Assert.True(manifest.IsFinished, ended.Error);
        return manifest.Phases!;
    }
}

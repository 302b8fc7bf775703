using System.Globalization;
using Xunit.Abstractions;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>Deterministic simulation tests of the job store, coordinators and workers under injected faults.</summary>
/// <remarks>
/// To run more seeds, use
/// <c>SCENARIOGRID_SIM_SEEDS=1000 dotnet test tests/ScenarioGrid.Grains.Tests --filter Simulation</c>.
/// To replay one seed and write every event to <c>simulation-SEED.txt</c> in the temporary folder, use
/// <c>SCENARIOGRID_SIM_SEED=12345 dotnet test tests/ScenarioGrid.Grains.Tests --filter Simulation</c>.
/// </remarks>
public sealed class SimulationTests(ITestOutputHelper output)
{
    private const int SeedsByDefault = 50;

    [Fact]
    [Trait("Length", "Long")]
    public void Every_campaign_ends_with_exactly_one_correct_result_per_cell_under_random_faults()
    {
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_SIM_SEED") is { Length: > 0 } seedText)
        {
            Assert.Null(Replay(int.Parse(seedText, CultureInfo.InvariantCulture)));
            return;
        }

        var seedCountText = Environment.GetEnvironmentVariable("SCENARIOGRID_SIM_SEEDS");
        var seeds = int.TryParse(seedCountText, CultureInfo.InvariantCulture, out var count) ? count : SeedsByDefault;
        var violations = new List<string>();
        var faults = 0;
        var completed = 0;
        var quarantined = 0;
        var repeated = 0;
        var cells = 0L;
        for (var seed = 1; seed <= seeds && violations.Count < 20; seed++)
        {
            var simulation = new Simulation(seed, SimulationOptions.FromSeed(seed));
            if (simulation.Run() is { } violation)
            {
                violations.Add($"SCENARIOGRID_SIM_SEED={seed}: {violation}");
            }

            faults += simulation.FaultsInjected;
            completed += simulation.Store.Checker.Completed;
            quarantined += simulation.Store.Checker.HealthyQuarantined;
            repeated += simulation.Repeated;
            cells += simulation.ExecutedCells;
        }

        output.WriteLine($"seeds={seeds} faults={faults} completed={completed} cells={cells} executed again={repeated} "
            + $"healthy cells quarantined after three deaths={quarantined}");
        Assert.True(violations.Count == 0, string.Join('\n', violations));
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Divided_cells_end_with_exactly_one_correct_result_under_random_faults()
    {
        var ranges = 0;
        for (var seed = 1; seed <= 20; seed++)
        {
            var simulation = new Simulation(seed, SimulationOptions.FromSeed(seed) with
            {
                Silos = 3, Slots = 2, MaxCells = 4, Ranges = 60, CellSeconds = 0.5, SliceSeconds = 0.2, MayFail = false,
                Cases = 0,
            });

            var violation = simulation.Run();

            Assert.True(violation is null, $"seed {seed}: {violation}");
            ranges += simulation.Store.Checker.StoredCases.Count;
        }

        Assert.InRange(ranges, 20 * 60, int.MaxValue);
    }

    private string? Replay(int seed)
    {
        var simulation = new Simulation(seed, SimulationOptions.FromSeed(seed), isTraced: true);
        var violation = simulation.Run();
        var file = Path.Combine(Path.GetTempPath(), $"simulation-{seed}.txt");
        File.WriteAllLines(file, [$"{simulation.Options}", .. simulation.Loop.Lines]);
        output.WriteLine($"{file}: {simulation.Loop.Lines.Count} events");
        return violation;
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void The_same_seed_gives_the_same_trace()
    {
        for (var seed = 1; seed <= 5; seed++)
        {
            var first = RunTraced(seed);
            var second = RunTraced(seed);
            Assert.Equal(first.Loop.Lines, second.Loop.Lines);
            Assert.Equal(first.Loop.TraceHash, second.Loop.TraceHash);
            Assert.NotEqual(first.Loop.TraceHash, RunTraced(seed + 100).Loop.TraceHash);
        }

        static Simulation RunTraced(int seed)
        {
            var simulation = new Simulation(seed, SimulationOptions.FromSeed(seed), isTraced: true);
            simulation.Run();
            return simulation;
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_silo_that_fails_on_every_cell_does_not_get_healthy_cells_quarantined()
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var simulation = new Simulation(seed, new SimulationOptions
            {
                Silos = 2 + seed % 2,
                FailingSilos = 1,
                Faults = [FaultKind.StoreRestart, FaultKind.UnreliableNetwork, FaultKind.Slow],
            });
            Assert.Null(simulation.Run());
            Assert.True(simulation.Store.Checker.Completed > 0);
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_third_silo_identifies_a_faulty_silo_and_no_wrong_result_remains()
    {
        var found = 0;
        for (var seed = 1; seed <= 12; seed++)
        {
            var simulation = new Simulation(seed, new SimulationOptions
            {
                Silos = 3 + seed % 2, FaultySilos = 1, VerifiedShare = 1, MaxCells = 300,
                Faults = seed % 3 == 0 ? [] : [FaultKind.UnreliableNetwork, FaultKind.Slow, FaultKind.ClockSkew],
            });
            Assert.Null(simulation.Run());
            var checker = simulation.Store.Checker;
            Assert.True(checker is { Completed: > 0, UndetectedWrong: 0 } && (checker.Disputed == 0 || seed % 3 > 0));
            Assert.All(simulation.Store.FaultySilos, s => Assert.StartsWith("s1@", s));
            found += simulation.Store.FaultySilos.Count;
        }

        // With some seeds, the campaigns are so small that the faulty silo gets no cell wrong.
        Assert.True(found >= 9, $"found in {found} of 12");
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_disagreement_between_the_only_two_silos_leaves_the_campaign_disputed()
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var simulation = new Simulation(
                seed, new SimulationOptions { Silos = 2, FaultySilos = 1, VerifiedShare = 1 });
            Assert.Null(simulation.Run());
            Assert.True(simulation.Store.Checker is { Disputed: > 0, UndetectedWrong: 0 }, $"seed {seed}");
            Assert.Empty(simulation.Store.FaultySilos);
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_small_verification_sample_detects_a_silo_that_gets_every_cell_wrong()
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var simulation = new Simulation(seed, new SimulationOptions
            {
                // The sample changes with the engine version. With this many cells, it always includes some that the
                // faulty silo computed.
                FaultySilos = 1, WrongShare = 1, VerifiedShare = 0.05, MinCells = 400, MaxCells = 600, Clients = 1,
            });
            Assert.Null(simulation.Run());
            Assert.Equal(0, simulation.Store.Checker.UndetectedWrong);
            Assert.Single(simulation.Store.FaultySilos);
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Draining_a_silo_causes_no_recomputation()
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var simulation = new Simulation(seed,
                new SimulationOptions { Faults = [FaultKind.Drain], CellSeconds = 0.2 });
            Assert.Null(simulation.Run());
            Assert.True(simulation.FaultsInjected > 0);
            Assert.Equal(0, simulation.Repeated);
        }
    }
}

using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>Tests of searches on the simulated cluster. The checker compares every result with the expected one.
/// </summary>
public sealed class SearchTakeoverTests
{
    /// <summary>Five rounds of twelve cases.</summary>
    private static readonly SimulationOptions Search = new()
    {
        Clients = 1, MinCells = 4, MaxCells = 4, Ranges = 12, CellSeconds = 0.3, MayFail = false, IsSearch = true,
    };

    [Fact]
    public void A_search_continues_after_the_loss_of_its_coordinator_and_repeats_no_stored_case()
    {
        var simulation = StartHalfway(Search);
        var stored = simulation.Store.Checker.StoredCases.ToHashSet();
        Assert.True(ReadRecord(simulation).IsSearch);

        simulation.LiveSilos.First(silo => silo.Local.IsCoordinating).Node.Crash();

        Assert.Null(simulation.Run());
        Assert.InRange(stored.Count, 24, 36);
        Assert.DoesNotContain(simulation.Executions, task => task.Value > 1 && stored.Contains(-task.Key.Cell));
        Assert.Equal((CampaignState.Completed, 5), (ReadRecord(simulation).State, ReadRecord(simulation).Cells));

        // Cases have negative numbers, so no cell that the search has found was computed again.
        Assert.All(simulation.Executions.Keys, task => Assert.True(task.Cell < 0));
        Assert.Empty(ListVariants(simulation));
    }

    [Fact]
    public void A_cancelled_search_stops_and_its_removal_deletes_its_variants()
    {
        var simulation = StartHalfway(Search);
        var id = ReadRecord(simulation).Id;
        var gateway = simulation.LiveSilos[0];

        gateway.Node.Start(() => gateway.Service.CancelAsync(id, "enough", Caller.Local));

        Assert.Null(simulation.Run());
        Assert.True(ReadRecord(simulation) is { State: CampaignState.Cancelled, IsSearch: true });
        Assert.InRange(simulation.ExecutedCells, 30, 48);
        var variants = ListVariants(simulation);
        Assert.NotEmpty(variants);

        gateway.Node.Start(() => gateway.Service.RemoveAsync(id, Caller.Local));

        Assert.Null(simulation.RunUntil(() => Read(simulation, StoreKeys.Campaign(id)) is null));
        Assert.All(variants, hash => Assert.Null(Read(simulation, StoreKeys.Variant(id, hash))));
    }

    [Fact]
    public void A_search_that_used_a_case_of_a_faulty_silo_is_repeated()
    {
        var simulation = StartHalfway(Search with { FaultySilos = 1, WrongShare = 0, VerifiedShare = 1 });
        var faulty = simulation.LiveSilos.First(silo => !silo.Local.IsCoordinating).Node;

        faulty.WrongShare = 1;

        Assert.Null(simulation.Run());
        Assert.Equal([faulty.Name], simulation.Store.FaultySilos);
        Assert.True(simulation.Store.Checker is { Completed: 1, UndetectedWrong: 0, Disputed: 0 });
        Assert.Equal(0, CountFailed(simulation));
    }

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Every_search_ends_with_correct_results_under_random_faults()
    {
        var completed = 0;
        for (var seed = 1; seed <= 20; seed++)
        {
            var simulation = new Simulation(seed, SimulationOptions.FromSeed(seed) with
            {
                MaxCells = 6, Ranges = 24, CellSeconds = 0.5, SliceSeconds = 0.2, MayFail = false, Cases = 0,
                IsSearch = true,
            });

            var violation = simulation.Run();

            Assert.True(violation is null, $"seed {seed}: {violation}");
            completed += simulation.Store.Checker.Completed;
        }

        Assert.InRange(completed, 20, int.MaxValue);
    }

    private static Simulation StartHalfway(SimulationOptions options)
    {
        var simulation = new Simulation(1, options);
        Assert.Null(simulation.RunUntil(() => simulation.ExecutedCells >= 30));
        return simulation;
    }

    private static byte[]? Read(Simulation simulation, string key) =>
        simulation.Store.Contents.ReadAsync(key).Result[0].Value;

    private static CampaignRecord ReadRecord(Simulation simulation) =>
        CampaignRecord.Read(Read(simulation, StoreKeys.Campaign(simulation.Executions.Keys.First().Campaign))!);

    private static long CountFailed(Simulation simulation) => simulation.Store.Contents
        .GetCountersAsync(StoreKeys.Counters(ReadRecord(simulation).Id)).Result.GetValueOrDefault(CounterNames.Failed);

    private static string[] ListVariants(Simulation simulation) =>
        simulation.Store.Contents.GetMembersAsync(StoreKeys.Variants(ReadRecord(simulation).Id)).Result;
}

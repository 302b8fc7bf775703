using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Silo.Tests.Store;

/// <summary>Tests that records written by earlier releases stay readable.</summary>
public sealed class StoredRecordTests
{
    [Fact]
    public void A_stored_submission_keeps_its_options()
    {
        const string stored = """{"Text":"a: b","BlockPaths":64,"Spread":true,"Priority":2,"Id":"mine"}""";

        var submission = JsonSerializer.Deserialize<CampaignSubmission>(stored);

        Assert.Equal(new CampaignSubmission("a: b", 64, true, Priority.High, "mine"), submission);
    }

    [Fact]
    public void A_stored_model_check_keeps_its_state_limit()
    {
        const string stored = """{"Text":"a: b","Constants":["n=7"],"StatesMost":1000}""";

        Assert.Equal(1000, JsonSerializer.Deserialize<CheckRequest>(stored)!.MaxStates);
    }

    [Theory]
    [InlineData(0, 3)]
    [InlineData(-1, 2)]
    public async Task Disputed_cells_that_were_counted_under_the_former_name_are_included(long change, long expected)
    {
        var store = new MemoryStore(TimeProvider.System);
        var counters = StoreKeys.Counters("old");
        await store.ApplyAsync(new StoreChange("first", 0, [1], new StoreEffect.Add(counters, "doubtful", 3)));
        if (change != 0)
        {
            var settle = new StoreEffect.Add(counters, CounterNames.Disputed, change);
            await store.ApplyAsync(new StoreChange("second", 0, [1], settle));
        }

        var counts = await new CampaignRepository(store, new AdmissionLimits()).GetCountersAsync("old");

        Assert.Equal(new(CounterNames.Disputed, expected), Assert.Single(counts));
    }
}

using ScenarioGrid.Bench;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Gateway;

/// <summary>Tests of the campaign service on a single silo.</summary>
public sealed class CampaignServiceTests : IAsyncLifetime
{
    /// <summary>The work in one cell: 16 paths of 10 ticks.</summary>
    private const long PathTicksPerCell = 16 * 10;

    /// <summary>A campaign of 600 cells, which fill three shards.</summary>
    private static readonly string Text = ReferenceCampaign.Text(paths: 16, skipIdle: false)
        .Replace("horizon: 600000s", "horizon: 6000s", StringComparison.Ordinal)
        + "\nsweep:\n  vaults.copy: {from: 1, to: 600, steps: 600}\n";

    private TestCluster _cluster = null!;

    public async Task InitializeAsync() => _cluster = await TestCluster.Start(silos: 1);

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    [Trait("Length", "Long")]
    public async Task Every_cell_of_several_shards_is_returned_once_and_matches_the_audited_hash()
    {
        var (status, results) = await Run("all", Text);
        Assert.Equal((CampaignState.Completed, 600, 600, 0), (status.State, status.Cells, status.Done, status.Failed));
        Assert.Equal(Enumerable.Range(0, 600).Select(c => (long)c), results.Select(r => r.Cell).Order());
        Assert.Equal(CellResult.Hash(results.OrderBy(r => r.Cell)), status.ResultHash);
        Assert.Equal(600 * PathTicksPerCell, status.Counts["pathTicks.sweep"]);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("1B USD", 1)]
    [InlineData("1 USD", 0)]
    public async Task A_completed_campaign_reports_how_many_cells_pass_every_check(string limit, int passing)
    {
        // The lender of the other tests reports no free credit, so it cannot pass.
        var (status, _) = await Run("judged", $$"""
            version: 1
            campaign: judged
            paths: 16
            scenario:
              horizon: 1h
              tick: 30m
              instances:
                bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, limit: token-bucket,
                         bucketRate: 5M USD/d}
            sweep:
              bridge.bucketCapacity: {from: 1M USD, to: 30M USD, steps: 600}
            objectives:
              risk: minimise bridge.annualLoss
            limits:
              - bridge.annualLoss < {{limit}}
            """);
        Assert.Equal(passing, status.Passing);
    }

    [Fact]
    public async Task An_identical_submission_returns_the_same_campaign_and_a_different_text_with_its_id_is_rejected()
    {
        var first = await _cluster.Service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64), Caller.Local);
        var second = await _cluster.Service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64), Caller.Local);
        Assert.Equal((first.Campaign, true, false), (second.Campaign, first.IsNew, second.IsNew));
        var other = await _cluster.Service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 128), Caller.Local);
        Assert.NotEqual(first.Campaign, other.Campaign);
        await AssertRejected(GridErrorCode.Conflict, () => _cluster.Service.SubmitAsync(
            new CampaignSubmission(Text + "# more\n", BlockPaths: 64, Id: first.Campaign), Caller.Local));
    }

    [Fact]
    public async Task An_invalid_campaign_is_rejected_with_its_first_error()
    {
        var error = await AssertRejected(GridErrorCode.Invalid, () => _cluster.Service.SubmitAsync(
            new CampaignSubmission(Text.Replace("seed:", "sead:", StringComparison.Ordinal), 64, Id: "invalid"),
            Caller.Local));
        Assert.Contains(
            "UNKNOWN_KEY: unknown key 'sead' (did you mean 'seed'?)", error.Message, StringComparison.Ordinal);
        await AssertRejected(
            GridErrorCode.UnknownCampaign, () => _cluster.Service.GetStatusAsync("invalid", Caller.Local));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    [InlineData(1 << 20)]
    public async Task An_invalid_block_size_is_rejected(int blockPaths)
    {
        var error = await AssertRejected(GridErrorCode.Invalid, () => _cluster.Service.SubmitAsync(
            new CampaignSubmission(Text, blockPaths), Caller.Local));
        Assert.Equal(
            $"blockPaths is {blockPaths}; it must be a multiple of 8 between 8 and 65536", error.Message);
    }

    [Fact]
    public async Task A_campaign_that_exceeds_the_memory_of_a_worker_is_rejected()
    {
        await using var small = await TestCluster.Start(silos: 1, limits: new AdmissionLimits(WorkerBytes: 1 << 20));
        var large = Text.Replace("paths: 16", "paths: 1000000", StringComparison.Ordinal);
        var error = await AssertRejected(
            GridErrorCode.Invalid, () => small.Service.SubmitAsync(new CampaignSubmission(large, 64), Caller.Local));
        Assert.Contains("limited to 1 MiB. Use at most ", error.Message, StringComparison.Ordinal);
        await small.Service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64), Caller.Local);
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task A_monitor_removes_only_runs_that_a_monitor_has_submitted(bool isOfMonitor)
    {
        var person = new Caller("ann", Role.Submitter);
        var submission = new CampaignSubmission(Text, BlockPaths: 64, Id: "run");
        await _cluster.Service.SubmitAsync(submission, person with { IsMonitor = isOfMonitor });

        await new CampaignClient(_cluster.Service, person with { IsMonitor = true }).DiscardAsync("run", "obsolete");

        Assert.Equal(isOfMonitor ? 0 : 1, (await _cluster.Service.ListAsync(person)).Length);
    }

    [Fact]
    public async Task The_status_explains_that_no_silo_runs_the_engine_of_a_campaign()
    {
        await new CampaignRepository(_cluster.Store, new AdmissionLimits())
            .AcceptAsync(new CampaignSubmission(Text, BlockPaths: 64, Id: "old"), "old", 600, "local", "0.0.9+feed");
        var status = await _cluster.Service.GetStatusAsync("old", Caller.Local);
        Assert.Equal(CampaignState.Running, status.State);
        Assert.StartsWith("no silo is running engine 0.0.9+feed", status.Reason, StringComparison.Ordinal);
        Assert.Equal(status.Reason, Assert.Single(await _cluster.Service.ListAsync(Caller.Local)).Reason);
        Assert.Equal("enough", (await _cluster.Service.CancelAsync("old", "enough", Caller.Local)).Reason);
    }

    [Fact]
    public async Task A_retry_that_no_silo_could_compute_is_rejected_and_leaves_the_campaign_unchanged()
    {
        var repository = new CampaignRepository(_cluster.Store, new AdmissionLimits());
        await repository.AcceptAsync(new CampaignSubmission(Text, 64, Id: "ended"), "ended", 1, "local", "0.0.9+feed");
        await repository.UpdateAsync("ended", (record, _) =>
            (record with { State = CampaignState.Completed, ResultHash = "ab" },
                [new StoreEffect.Add(StoreKeys.Counters("ended"), CounterNames.Failed, 1)]));
        var error = await AssertRejected(
            GridErrorCode.Conflict, () => _cluster.Service.RetryAsync("ended", Caller.Local));
        Assert.Contains("engine 0.0.9+feed, which no silo is running", error.Message, StringComparison.Ordinal);
        Assert.Equal("ab", (await _cluster.Service.GetStatusAsync("ended", Caller.Local)).ResultHash);
    }

    [Fact]
    public async Task The_grains_of_a_campaign_are_deactivated_after_it_ends()
    {
        await Run("gone", Text);
        var grid = _cluster.Grains.GetGrain<IManagementGrain>(0);
        for (var attempt = 0; attempt < 100_000; attempt++)
        {
            var active = await grid.GetSimpleGrainStatistics();
            if (!active.Any(g => g.ActivationCount > 0
                && g.GrainType.Contains("ScenarioGrain", StringComparison.Ordinal)))
            {
                return;
            }
        }

        Assert.Fail("scenario grains are still active");
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Results_of_an_earlier_run_are_not_computed_again()
    {
        var (_, all) = await Run("first", Text);
        await using var grid = await EmbeddedGrid.StartAsync(TestCluster.Catalog, workers: 1);
        await grid.RestoreAsync("second", cells: 600, [.. all.Where(r => r.Cell % 3 != 0)]);
        var client = new CampaignClient(grid.Service, Caller.Local);
        var results = new List<CellResult>();
        using var sink = new StreamingSink([], results.AddRange);
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(120));

        await client.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64, Id: "second"));
        var status = await client.FollowAsync("second", sink, null, stop.Token);

        // Two thirds of the 600 cells were restored, which leaves 200 to compute.
        Assert.Equal((600, 200 * PathTicksPerCell), (status.Done, status.Counts["pathTicks.sweep"]));
        Assert.Equal(CellResult.Hash(all.OrderBy(r => r.Cell)), CellResult.Hash(results.OrderBy(r => r.Cell)));
    }

    [Fact]
    public async Task A_cancelled_campaign_keeps_its_reason_and_its_results_and_can_be_removed()
    {
        var service = _cluster.Service;
        var longCampaign = Text.Replace("6000s", "600000s", StringComparison.Ordinal);
        await service.SubmitAsync(new CampaignSubmission(longCampaign, BlockPaths: 64, Id: "cancelled"), Caller.Local);
        await service.CancelAsync("cancelled", "enough", Caller.Local);
        var status = await service.CancelAsync("cancelled", "again", Caller.Local);
        Assert.Equal((CampaignState.Cancelled, "enough"), (status.State, status.Reason));
        Assert.Contains((await service.GetLogAsync("cancelled", 0, Caller.Local)).Lines,
            l => l.Text == "cancelled: enough");
        await service.RemoveAsync("cancelled", Caller.Local);
        var viewer = new Caller("other", Role.Viewer);
        await AssertRejected(GridErrorCode.UnknownCampaign, () => service.GetSubmissionAsync("cancelled", viewer));
    }

    [Theory]
    [InlineData("enough", "enough (by local)")]
    [InlineData("", "(by local)")]
    public async Task An_owner_learns_which_operator_has_cancelled_a_campaign(string reason, string expected)
    {
        var ann = new Caller("ann", Role.Submitter);
        var longCampaign = Text.Replace("6000s", "600000s", StringComparison.Ordinal);
        await _cluster.Service.SubmitAsync(new CampaignSubmission(longCampaign, BlockPaths: 64, Id: "long"), ann);

        await _cluster.Service.CancelAsync("long", reason, Caller.Local);

        Assert.Equal(expected, (await _cluster.Service.GetStatusAsync("long", ann)).Reason);
    }

    [Fact]
    public async Task A_campaign_is_hidden_from_other_owners_and_a_viewer_cannot_change_anything()
    {
        var ann = new Caller("ann", Role.Submitter);
        var bob = new Caller("bob", Role.Submitter);
        var service = _cluster.Service;
        await service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64, Id: "anns"), ann);
        Assert.Equal("ann", (await service.GetStatusAsync("anns", ann)).Owner);
        Assert.Equal("ann", (await service.GetStatusAsync("anns", Caller.Local)).Owner);
        Assert.Empty(await service.ListAsync(bob));
        await AssertRejected(GridErrorCode.UnknownCampaign, () => service.GetStatusAsync("anns", bob));
        await AssertRejected(GridErrorCode.UnknownCampaign, () => service.CancelAsync("anns", "mine", bob));
        await AssertRejected(
            GridErrorCode.Forbidden, () => service.CancelAsync("anns", "no", new Caller("ann", Role.Viewer)));
        await AssertRejected(GridErrorCode.Forbidden, () => service.SubmitAsync(
            new CampaignSubmission(Text, BlockPaths: 64), new Caller("ann", Role.Viewer)));
        await AssertRejected(GridErrorCode.Forbidden, () => service.GetClusterStatusAsync(ann));
        await AssertRejected(GridErrorCode.Forbidden, () => service.DrainAsync("any", ann));
        await AssertRejected(GridErrorCode.UnknownSilo, () => service.DrainAsync("any", Caller.Local));
    }

    [Fact]
    public async Task Responses_do_not_reveal_whether_another_owner_uses_an_id()
    {
        var ann = new Caller("ann", Role.Submitter);
        var bob = new Caller("bob", Role.Submitter);
        var service = _cluster.Service;
        var other = Text.Replace("6000s", "12000s", StringComparison.Ordinal);
        await service.SubmitAsync(new CampaignSubmission(Text, BlockPaths: 64, Id: "nightly"), ann);
        var response = await service.SubmitAsync(new CampaignSubmission(other, BlockPaths: 64, Id: "nightly"), bob);
        Assert.Equal(("nightly", true), (response.Campaign, response.IsNew));
        var again = await service.SubmitAsync(new CampaignSubmission(other, BlockPaths: 64, Id: "nightly"), bob);
        Assert.Equal(("nightly", false), (again.Campaign, again.IsNew));
        Assert.Equal("nightly", Assert.Single(await service.ListAsync(bob)).Campaign);
        Assert.Equal("bob", (await service.GetStatusAsync("nightly", bob)).Owner);
        Assert.Equal(other, (await service.GetSubmissionAsync("nightly", bob)).Text);
        Assert.Equal(Text, (await service.GetSubmissionAsync("nightly", ann)).Text);
        await service.CancelAsync("nightly", "bob's", bob);
        Assert.Null((await service.GetStatusAsync("nightly", ann)).Reason);
        Assert.Equal(
            ["nightly", "nightly@bob"], (await service.ListAsync(Caller.Local)).Select(c => c.Campaign).Order());
        await AssertRejected(
            GridErrorCode.Conflict, () => service.SubmitAsync(new CampaignSubmission(Text, 64, Id: "nightly"), bob));
    }

    [Fact]
    public async Task A_retry_recomputes_only_the_failed_cells()
    {
        var (before, _) = await Run("again", FailingCampaign(throws: "false", levels: "[1, 2, 3]"));
        Assert.Equal(1, before.Failed);
        await _cluster.Service.RetryAsync("again", Caller.Local);
        var (after, _) = await Run("again", FailingCampaign(throws: "false", levels: "[1, 2, 3]"));
        Assert.Equal((3, 1, before.PathTicks), (after.Done, after.Failed, after.PathTicks));

        // The store has the three original results and a second one for the failed cell.
        var stored = await _cluster.Service.GetResultsAsync("again", shard: 0, from: 0, Caller.Local);
        Assert.Equal(4, stored.Batches.SelectMany(PackedResults.ReadOrEmpty).Count());
    }

    [Fact]
    public async Task A_numeric_fault_is_reported_for_its_cell_and_the_other_cells_complete()
    {
        var text = FailingCampaign(throws: "false", levels: "[1, 2, 3, 4, 5]");
        var (status, results) = await Run("poison", text);
        Assert.Equal((5, 5, 1), (status.Cells, status.Done, status.Failed));
        var failed = Assert.Single(results, r => r.Error is not null);
        Assert.Equal(2, failed.Cell);
        Assert.Equal("numeric-fault: bomb.value at path 5, time 4200s: value NaN", failed.Error);
    }

    [Fact]
    public async Task A_component_that_throws_fails_its_cell_and_not_the_campaign()
    {
        var text = FailingCampaign(throws: "true", levels: "[1, 2, 3]");
        var (status, results) = await Run("throws", text);
        Assert.Equal((3, 3, 1), (status.Cells, status.Done, status.Failed));
        Assert.Equal("internal-fault: InvalidOperationException: bomb",
            Assert.Single(results, r => r.Error is not null).Error);
    }

    [Theory]
    [InlineData("true", "InvalidOperationException: bomb")]
    [InlineData("false", "numeric-fault: bomb.value at path 5")]
    public async Task An_error_in_a_partition_fails_its_cell_and_not_the_campaign(string throws, string error)
    {
        var text = FailingCampaign(throws, "[1, 2, 3]");
        var (status, results) = await Run("part-" + throws, text, isPartitioned: true);
        Assert.Equal((3, 3, 1), (status.Cells, status.Done, status.Failed));
        Assert.Contains(error, Assert.Single(results, r => r.Error is not null).Error, StringComparison.Ordinal);
    }

    /// <summary>Returns a campaign with one cell per level, in which the cell with level 3 fails.</summary>
    private static string FailingCampaign(string throws, string levels) => Text
        .Replace("steps: 600", "steps: 8", StringComparison.Ordinal)
        .Replace("    pool:", $"    bomb: {{kind: test-bomb, cell: 3, throws: {throws}}}\n    pool:",
            StringComparison.Ordinal)
        .Replace("vaults.copy: {from: 1, to: 600, steps: 8}", $"bomb.level: {levels}", StringComparison.Ordinal);

    private static async Task<GridException> AssertRejected(GridErrorCode code, Func<Task> call)
    {
        var error = await Assert.ThrowsAsync<GridException>(call);
        Assert.Equal(code, error.Code);
        return error;
    }

    private Task<(CampaignStatus Status, List<CellResult> Results)> Run(
        string id, string text, bool isPartitioned = false) =>
        _cluster.Run(new CampaignSubmission(text, BlockPaths: 64, isPartitioned, Id: id));
}

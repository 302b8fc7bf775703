using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Tests.Coordination;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>
/// Tests of verification by a second silo, and of the handling of results that differ. Silos are called ann, bob and
/// cid. A suffix such as "@2" distinguishes the restarts of one silo.
/// </summary>
public sealed class ReplicaVerificationTests
{
    private readonly ShardRecord _record = new(count: 3, tasksToVerify: [1]);

    [Fact]
    public void Every_result_is_traced_to_its_silo_even_if_all_have_different_authors()
    {
        var record = new ShardRecord(Shard.Capacity);
        var cells = Enumerable.Range(0, Shard.Capacity).ToList();
        cells.ForEach(cell => record.Commit(cell, hash: 7, isFailed: false, $"silo{cell}"));

        Assert.All(cells, cell => Assert.True(
            record.Verification.DependsOn(new HashSet<string> { $"silo{cell}" }, cell)));
    }

    [Fact]
    public void A_sampled_cell_is_computed_by_two_silos_and_other_cells_by_one()
    {
        Compute("ann", hash: 7);
        Assert.False(_record.IsComplete);
        Assert.False(CanVerify("ann"));
        Assert.True(CanVerify("bob"));
        Assert.Equal(CommitOutcome.Confirmed, Commit("bob", hash: 7));
        Assert.True(_record.IsComplete);
    }

    [Theory]
    [InlineData(7, 8, CommitOutcome.Confirmed, "bob@1")]
    [InlineData(8, 7, CommitOutcome.Corrected, "ann@1")]
    public void A_third_silo_breaks_a_tie_and_identifies_the_faulty_silo(
        ulong annHash, ulong bobHash, CommitOutcome outcome, string faultySilo)
    {
        Compute("ann@1", annHash);
        Assert.Equal(CommitOutcome.Conflict, Commit("bob@1", bobHash));
        Assert.Equal((1, false), (_record.Verification.Disputed, _record.IsComplete));
        var read = ShardRecord.Read(_record.ToBytes());
        Assert.Equal(_record.ToBytes(), read.ToBytes());
        Assert.False(read.Verification.CanVerify("bob@1", index: 1));
        Assert.Equal(outcome, read.Commit(index: 1, hash: 7, isFailed: false, "cid@1"));
        Assert.Equal((7UL, 0, true), (read.GetHash(1), read.Verification.Disputed, read.IsComplete));
        Assert.Equal([faultySilo], read.Verification.FaultySilos);
    }

    [Fact]
    public void A_cell_on_which_two_silos_differ_stays_disputed_until_a_third_silo_verifies_it()
    {
        Compute("ann", hash: 7);
        Commit("bob", hash: 8);
        _record.Verification.Waive([1]);
        Assert.Equal((1, true), (_record.Verification.Disputed, _record.IsComplete));
        Assert.Empty(_record.Verification.FaultySilos);
        _record.Verification.ReopenDisputes();
        Assert.True(CanVerify("cid"));
    }

    [Fact]
    public void A_restarted_silo_cannot_confirm_its_own_earlier_result()
    {
        Compute("host:1@1", hash: 7);
        Assert.False(CanVerify("host:1@2"));
        Assert.Equal(CommitOutcome.Repeated, Commit("host:1@2", hash: 7));
        Assert.False(_record.IsComplete);
    }

    [Fact]
    public void A_silo_that_fails_to_verify_a_cell_leaves_it_to_other_silos()
    {
        Compute("ann", hash: 7);
        _record.Verification.RecordFailure(index: 1, "bob");
        Assert.False(CanVerify("bob"));
        Assert.True(CanVerify("cid"));
        Assert.Equal(CommitOutcome.Confirmed, Commit("cid", hash: 7));
    }

    [Fact]
    public async Task A_conflict_names_both_silos()
    {
        var grid = new JobStoreFixture();
        var coordinator = await grid.Coordinate(await grid.Accept(cells: 1));
        await coordinator.Report("ann", SteppedCoordinator.Outcome(0));
        await coordinator.Report("bob", SteppedCoordinator.Outcome(0, isFailed: true));
        var line = (await grid.Campaigns.ReadLogAsync("job", 0)).Lines[^1].Text;
        Assert.Matches("^NONDETERMINISM: the result of cell 0 has hash .* on bob and .* on ann$", line);
        Assert.Equal(1, await grid.GetCounter(CounterNames.Disputed));
    }

    [Fact]
    public async Task The_cells_of_a_faulty_silo_are_recomputed_before_the_campaign_completes()
    {
        var grid = new JobStoreFixture();
        var campaign = await grid.Accept(cells: 10);
        var coordinator = await grid.Coordinate(campaign);
        for (var cell = 0; cell < 10; cell++)
        {
            await coordinator.Report(cell < 4 ? "ann" : "bob", SteppedCoordinator.Outcome(cell));
        }

        await grid.ApplyEffectsAsync(new StoreEffect.Include(StoreKeys.FaultySilos, "ann"));
        Assert.Equal(CampaignState.Running, (await grid.Audit(campaign))!.State);
        Assert.Equal(
            (6L, 4L), (await grid.GetCounter(CounterNames.Done), await grid.GetCounter(CounterNames.Reopened)));
        await grid.Compute(campaign);
        Assert.Equal(CampaignState.Completed, (await grid.Audit(campaign))!.State);
    }

    [Fact]
    public void Two_equal_results_with_joint_authors_do_not_confirm_each_other()
    {
        Compute(ResultAuthor.Create("ann@1", ["cid@1"]), hash: 8);

        Assert.Equal(CommitOutcome.Repeated, Commit(ResultAuthor.Create("bob@1", ["cid@1"]), hash: 8));

        Assert.Equal([1], _record.Verification.Pending.Indices);
        Assert.True(ShardRecord.Read(_record.ToBytes()).Verification.DependsOn(new HashSet<string> { "cid@1" }, 1));
    }

    [Fact]
    public void A_faulty_silo_cannot_confirm_a_result_for_which_it_hosted_a_partition()
    {
        Compute(ResultAuthor.Create("ann@1", ["bob@1", "cid@1"]), hash: 8);

        Commit("cid@1", hash: 8);
        Assert.Equal(CommitOutcome.Conflict, Commit("bob@1", hash: 7));
        Assert.Equal(CommitOutcome.Corrected, Commit("ann@1", hash: 7));

        Assert.Equal(7UL, _record.GetHash(1));
        Assert.Equal(["cid@1"], _record.Verification.FaultySilos);
    }

    [Fact]
    public void The_verification_sample_depends_only_on_the_content_hash_and_the_cell()
    {
        static int[] Sample(string content, double share) =>
            [.. Enumerable.Range(0, 100_000).Where(cell => ReplicaVerification.IsSampled(content, cell, share))];

        var sample = Sample("content", 0.02);
        Assert.InRange(sample.Length, 1_800, 2_200);
        Assert.NotEqual(sample, Sample("other", 0.02));
        Assert.Empty(Sample("content", 0));
    }

    /// <summary>Has a silo compute all three cells, each with the given result hash.</summary>
    private void Compute(string silo, ulong hash)
    {
        for (var index = 0; index < _record.Count; index++)
        {
            _record.Commit(index, hash, isFailed: false, silo);
        }
    }

    private bool CanVerify(string silo) => _record.Verification.CanVerify(silo, index: 1);

    /// <summary>Has a silo report a result for the cell that must be verified.</summary>
    private CommitOutcome Commit(string silo, ulong hash) =>
        _record.Commit(index: 1, hash, isFailed: false, silo);
}

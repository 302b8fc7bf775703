using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>
/// Tests of verification by a second silo, and of the handling of results that differ. Silos are called ann, bob and
/// cid. A suffix such as "@2" distinguishes the restarts of one silo.
/// </summary>
public sealed class ReplicaVerificationTests
{
    private readonly ShardRecord _record = new(count: 3, cellsToVerify: [1]);

    [Fact]
    public void A_sampled_cell_is_computed_by_two_silos_and_other_cells_by_one()
    {
        Compute("ann", hash: 7);
        Assert.False(_record.IsComplete);
        Assert.Null(RequestLease("ann", "bob"));
        Assert.Equal([1], RequestLease("bob", "ann")!.Cells.Indices);
        Assert.Equal(CommitOutcome.Confirmed, Commit("bob", hash: 7));
        Assert.True(_record.IsComplete);
        Assert.Empty(_record.Leases);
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
        Assert.Null(read.AcquireLease(new LeaseRequest("bob@1", Slot: 0, MaxCells: 4, ["ann@1", "cid@1"]), nowMs: 9));
        Assert.Equal(outcome, read.Commit(token: 5, index: 1, hash: 7, isFailed: false, "cid@1"));
        Assert.Equal((7UL, 0, true), (read.GetHash(1), read.Verification.Disputed, read.IsComplete));
        Assert.Equal([faultySilo], read.Verification.FaultySilos);
    }

    [Fact]
    public void A_cell_on_which_two_silos_differ_stays_disputed_until_a_third_silo_verifies_it()
    {
        Compute("ann", hash: 7);
        Commit("bob", hash: 8);
        Assert.Null(RequestLease("ann", "bob"));
        Assert.Equal((1, true), (_record.Verification.Disputed, _record.IsComplete));
        Assert.Empty(_record.Verification.FaultySilos);
        _record.Verification.ReopenDisputes();
        Assert.Equal([1], RequestLease("cid", "ann", "bob")!.Cells.Indices);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Overdue_verification_is_waived_when_no_other_work_remains(bool isOverdue)
    {
        Compute("ann", hash: 7);
        Assert.NotNull(RequestLease("bob", "ann"));
        _record.WaiveOverdueVerification(isOverdue);
        Assert.Equal(isOverdue, _record.IsComplete);
        Assert.Equal(isOverdue ? 0 : 1, _record.Leases.Count);
    }

    [Fact]
    public void A_single_silo_does_not_wait_for_verification()
    {
        Compute("ann", hash: 7);
        Assert.Null(RequestLease("ann"));
        Assert.True(_record.IsComplete);
    }

    [Fact]
    public void A_restarted_silo_cannot_confirm_its_own_earlier_result()
    {
        Compute("host:1@1", hash: 7);
        Assert.Null(RequestLease("host:1@2", "other:1@1"));
        Assert.Equal(CommitOutcome.Repeated, Commit("host:1@2", hash: 7));
        Assert.False(_record.IsComplete);
    }

    [Fact]
    public void A_silo_that_fails_to_verify_a_cell_leaves_it_to_other_silos()
    {
        Compute("ann", hash: 7);
        Assert.False(_record.Fail(RequestLease("bob", "ann", "cid")!.Token, index: 1));
        Assert.Null(RequestLease("bob", "ann", "cid"));
        Assert.NotNull(RequestLease("cid", "ann", "bob"));
        Assert.Equal(CommitOutcome.Confirmed, Commit("cid", hash: 7));
    }

    [Fact]
    public void A_verification_lease_ends_when_the_restarted_silo_fails_to_verify_the_cell()
    {
        Compute("ann", hash: 7);
        RequestLease("bob@1", "ann", "cid");
        var hedge = _record.Hedge(new LeaseRequest("bob@2", Slot: 0, MaxCells: 4), 3, _ => LeaseHolderState.Suspected)!;
        _record.Fail(hedge.Token, index: 1);
        Assert.Empty(_record.Leases);
    }

    [Fact]
    public void A_silo_that_died_while_verifying_a_cell_does_not_get_it_again()
    {
        Compute("ann", hash: 7);
        RequestLease("bob@1", "ann");
        Assert.Empty(_record.Reclaim(_ => LeaseHolderState.Dead, _ => -1, _ => false));
        Assert.Null(RequestLease("bob@2", "ann"));
        Assert.True(_record.IsComplete);
    }

    [Fact]
    public async Task Only_the_lease_of_a_finished_cell_is_marked_as_a_verification()
    {
        var grid = new JobStoreFixture();
        var shard = new ShardRepository(grid.Store, await grid.Accept(cells: 1) with { VerifiedShare = 1 }, 0);
        var first = (await JobStoreFixture.AcquireLease(shard, "ann"))!;
        await shard.CommitAsync(first.Token, new ResultBatch([JobStoreFixture.Result(0).ToBytes()], 1), 5, "ann");
        Assert.False(first.IsVerification);
        Assert.True((await JobStoreFixture.AcquireLease(shard, "bob"))!.IsVerification);
    }

    [Fact]
    public async Task A_conflict_names_both_silos_even_after_their_leases_have_ended()
    {
        var grid = new JobStoreFixture();
        var shard = new ShardRepository(grid.Store, await grid.Accept(cells: 1), 0);
        var lease = (await JobStoreFixture.AcquireLease(shard, "ann"))!;
        await shard.CommitAsync(lease.Token, new ResultBatch([JobStoreFixture.Result(0).ToBytes()], 1), 5, "ann");
        var other = JobStoreFixture.Result(0, isFailed: true).ToBytes();
        Assert.Equal(1, (await shard.CommitAsync(lease.Token, new ResultBatch([other], 1), 5, "bob")).Conflicts);
        var line = (await grid.Campaigns.ReadLogAsync("job", 0)).Lines[^1].Text;
        Assert.Matches("^NONDETERMINISM: the result of cell 0 has hash .* on bob and .* on ann$", line);
        Assert.Equal(1, await grid.GetCounter(CounterNames.Disputed));
    }

    [Fact]
    public async Task The_cells_of_a_faulty_silo_are_recomputed_before_the_campaign_completes()
    {
        var grid = new JobStoreFixture();
        var campaign = await grid.Accept(cells: 10);
        var shard = new ShardRepository(grid.Store, campaign, shard: 0);
        foreach (var (silo, maxCells) in new[] { ("ann", 4), ("bob", 6) })
        {
            var lease = (await JobStoreFixture.AcquireLease(shard, silo, maxCells))!;
            await shard.CommitAsync(lease.Token, new ResultBatch(
                [.. lease.Cells.Select(c => JobStoreFixture.Result(c).ToBytes())], 1), 5, silo);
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
        var campaign = new CampaignRecord("a", "ann", "1", 100_000, Priority.Normal, "content", 0)
        {
            VerifiedShare = 0.02,
        };
        int[] sample = [.. Enumerable.Range(0, Shard.CountShards(100_000)).SelectMany(
            s => ReplicaVerification.SelectSample(campaign, s).Select(p => (int)Shard.FirstCell(s) + p))];
        Assert.InRange(sample.Length, 1_800, 2_200);
        Assert.Equal(ReplicaVerification.SelectSample(campaign, 3),
            ReplicaVerification.SelectSample(campaign with { Id = "b" }, 3));
        Assert.NotEqual(ReplicaVerification.SelectSample(campaign, 3),
            ReplicaVerification.SelectSample(campaign with { ContentHash = "c" }, 3));
        Assert.Empty(ReplicaVerification.SelectSample(campaign with { VerifiedShare = 0 }, 3));
    }

    /// <summary>Has a silo compute all three cells, each with the given result hash.</summary>
    private void Compute(string silo, ulong hash)
    {
        var lease = _record.AcquireLease(new LeaseRequest(silo, Slot: 0, MaxCells: 4), nowMs: 1)!;
        lease.Cells.Indices.ToList().ForEach(p => _record.Commit(lease.Token, p, hash, false, silo));
    }

    /// <summary>Requests a lease for a silo in a cluster that also has the other silos.</summary>
    private ShardLease? RequestLease(string silo, params string[] others) =>
        _record.AcquireLease(new LeaseRequest(silo, Slot: 0, MaxCells: 4, others), nowMs: 2);

    /// <summary>Has a silo report a result for the cell that must be verified.</summary>
    private CommitOutcome Commit(string silo, ulong hash) =>
        _record.Commit(token: 5, index: 1, hash, isFailed: false, silo);
}

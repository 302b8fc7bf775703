using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>Tests of a shard's bookkeeping, including its invariants under random sequences of events.</summary>
public sealed class ShardRecordTests
{
    private const ulong QuarantineHash = 99;

    private static readonly LeaseRequest Ann = new("ann", Slot: 0, MaxCells: 4);
    private static readonly LeaseRequest Alone = Ann with { OtherSilos = [] };

    [Fact]
    [Trait("Length", "Long")]
    public void Random_events_preserve_the_invariants_and_the_record_survives_serialisation() =>
        Gen.Select(Gen.Int[1, 20], Gen.Int[0, int.MaxValue].Array[1, 200]).Sample((count, draws) =>
        {
            var record = new ShardRecord(count, Enumerable.Range(0, count / 3));
            var nowMs = 1_000L;
            var lastToken = 0L;
            foreach (var draw in draws)
            {
                nowMs += draw % 3;
                var granted = Step(record, draw, nowMs);
                Assert.True(granted is null || granted.Token > lastToken);
                lastToken = granted?.Token ?? lastToken;
                AssertInvariants(record);
                var bytes = record.ToBytes();
                record = ShardRecord.Read(bytes);
                Assert.Equal(bytes, record.ToBytes());
            }
        });

    /// <summary>
    /// Applies one random event. Dividing the random number by different primes derives several roughly independent
    /// choices from it.
    /// </summary>
    private static ShardLease? Step(ShardRecord record, int draw, long nowMs)
    {
        var silo = "silo" + draw % 3;
        var index = draw / 7 % record.Count;
        var request = new LeaseRequest(silo, draw / 3 % 2, 1 + draw / 11 % 5);
        var token = record.Leases.Count > 0 ? record.Leases[draw / 13 % record.Leases.Count].Token : 1;
        switch (draw / 17 % 8)
        {
            case 0 or 1:
                return record.AcquireLease(request, nowMs);
            case 2:
                return record.Leases.Any(l => l.Silo == silo)
                    ? null
                    : record.Hedge(request, nowMs, _ => LeaseHolderState.Suspected);
            case 3 or 4:
                record.Commit(token, index, (ulong)index + 1, isFailed: false, silo);
                return null;
            case 5:
                var toQuarantine = record.Reclaim(
                    l => l.Silo == silo ? LeaseHolderState.Dead : LeaseHolderState.Alive, _ => index, _ => false);
                foreach (var cell in toQuarantine)
                {
                    record.Quarantine(cell, QuarantineHash);
                }

                return null;
            case 6:
                if (record.Fail(token, index))
                {
                    record.Quarantine(index, QuarantineHash);
                }

                return null;
            default:
                record.Release(token);
                return null;
        }
    }

    private static void AssertInvariants(ShardRecord record)
    {
        Assert.Equal(0, record.Failed.Except(record.Done).Count);
        for (var index = 0; index < record.Count; index++)
        {
            var holders = record.Leases.Where(l => l.Cells.Contains(index)).ToList();
            Assert.True(holders.Count <= 1 || (holders.Count == 2 && holders.Any(l => l.IsHedge)));
            var resultHash = record.Done.Contains(index) ? (ulong)index + 1 : 0;
            Assert.Equal(record.Failed.Contains(index) ? QuarantineHash : resultHash, record.GetHash(index));
        }

        Assert.All(record.Leases, l => Assert.NotEqual(0, record.GetRemainingCells(l).Count));
    }

    [Fact]
    public void Tokens_increase_even_if_the_store_loses_writes()
    {
        var record = new ShardRecord(count: 8);
        var kept = record.ToBytes();
        var lost = record.AcquireLease(Ann, nowMs: 5_000)!;
        var again = ShardRecord.Read(kept).AcquireLease(Ann, nowMs: 5_001)!;
        Assert.True(again.Token > lost.Token);
    }

    [Fact]
    public void A_stale_token_cannot_store_or_replace_a_result()
    {
        var record = new ShardRecord(count: 2);
        var old = record.AcquireLease(Ann, nowMs: 1)!;
        record.Release(old.Token);
        var current = record.AcquireLease(new LeaseRequest("bob", Slot: 0, MaxCells: 2), nowMs: 2)!;
        Assert.Equal(CommitOutcome.Stale, record.Commit(old.Token, index: 0, hash: 7, isFailed: false));
        Assert.Equal(CommitOutcome.Stored, record.Commit(current.Token, index: 0, hash: 7, isFailed: false));
        Assert.Equal(CommitOutcome.Repeated, record.Commit(old.Token, index: 0, hash: 7, isFailed: false));
        Assert.Equal(CommitOutcome.Conflict, record.Commit(old.Token, index: 0, hash: 8, isFailed: false));
        Assert.Equal(7UL, record.GetHash(0));
    }

    [Fact]
    public void A_result_for_a_quarantined_cell_is_stale_and_not_a_conflict()
    {
        var record = new ShardRecord(count: 1);
        var lease = record.AcquireLease(Ann, nowMs: 1)!;
        record.Quarantine(index: 0, QuarantineHash);
        Assert.Equal(CommitOutcome.Stale, record.Commit(lease.Token, index: 0, hash: 7, isFailed: false));
    }

    [Fact]
    public void Two_silo_deaths_quarantine_the_cell_in_progress_and_the_other_cells_are_leased_singly()
    {
        var record = new ShardRecord(count: 4);
        record.AcquireLease(Ann, nowMs: 1);
        Assert.Empty(KillHolders(record, currentCell: 2));
        var leases = Enumerable.Range(0, 4).Select(slot => record.AcquireLease(new LeaseRequest("bob", slot, 4), 2)!)
            .ToList();
        Assert.All(leases, l => Assert.Equal(1, l.Cells.Count));
        foreach (var lease in leases.Where(l => !l.Cells.Contains(2)))
        {
            record.Commit(lease.Token, lease.Cells.Indices.Single(), hash: 1, isFailed: false);
        }

        Assert.Equal([2], KillHolders(record, currentCell: -1));
    }

    [Fact]
    public void Simultaneous_silo_deaths_count_once_and_a_recovered_silo_does_not_count()
    {
        var record = new ShardRecord(count: 1);
        record.AcquireLease(Ann, nowMs: 1);
        record.Hedge(new LeaseRequest("bob", Slot: 0, MaxCells: 1), nowMs: 2, _ => LeaseHolderState.Suspected);
        Assert.Empty(KillHolders(record, currentCell: 0));
        record.AcquireLease(new LeaseRequest("cid", Slot: 0, MaxCells: 1), nowMs: 3);
        Assert.Empty(record.Reclaim(_ => LeaseHolderState.Dead, _ => 0, hasRecovered: _ => true));
        Assert.Equal(1, record.GetFailures(0).Deaths);
        record.AcquireLease(new LeaseRequest("dan", Slot: 0, MaxCells: 1), nowMs: 4);
        Assert.Equal([0], KillHolders(record, currentCell: 0));
    }

    [Fact]
    public void The_third_engine_error_quarantines_a_cell()
    {
        var record = new ShardRecord(count: 3);
        for (var error = 1; error <= ShardRecord.MaxErrors; error++)
        {
            var lease = record.AcquireLease(Alone, nowMs: error)!;
            while (!lease.Cells.Contains(0))
            {
                record.Commit(lease.Token, lease.Cells.Indices.First(), hash: 1, isFailed: false);
                lease = record.AcquireLease(Alone, nowMs: error)!;
            }

            Assert.Equal(error == ShardRecord.MaxErrors, record.Fail(lease.Token, index: 0));
        }

        Assert.False(record.Fail(record.AcquireLease(Ann, nowMs: 9)!.Token, index: 1));
        Assert.False(record.Fail(token: 12345, 1));
    }

    [Fact]
    public void A_cell_that_failed_on_one_silo_is_leased_to_other_silos_first()
    {
        var record = new ShardRecord(count: 1);
        var ann = Ann with { OtherSilos = ["bob"] };
        var bob = new LeaseRequest("bob", Slot: 0, MaxCells: 4, ["ann"]);
        Assert.False(record.Fail(record.AcquireLease(ann, nowMs: 1)!.Token, index: 0));
        record = ShardRecord.Read(record.ToBytes());
        Assert.Null(record.AcquireLease(ann, nowMs: 2));
        Assert.Null(record.AcquireLease(ann with { OtherSilos = null }, nowMs: 2));
        var second = record.AcquireLease(bob, nowMs: 3)!;
        Assert.Null(record.Hedge(ann, nowMs: 4, _ => LeaseHolderState.Suspected));
        Assert.False(record.Fail(second.Token, index: 0));

        // The cell has now failed on every silo, so the cell itself is at fault.
        Assert.True(record.Fail(record.AcquireLease(ann, nowMs: 5)!.Token, index: 0));
    }

    [Fact]
    public void Released_and_idle_leases_do_not_count_as_failures()
    {
        var record = new ShardRecord(count: 1);
        record.Release(record.AcquireLease(Ann, nowMs: 1)!.Token);
        record.AcquireLease(Ann, nowMs: 2);
        Assert.Empty(record.Reclaim(_ => LeaseHolderState.Idle, _ => 0, _ => false));
        Assert.Equal(default, record.GetFailures(0));
        Assert.NotNull(record.AcquireLease(Ann, nowMs: 3));
    }

    [Fact]
    public void A_repeated_request_replaces_the_lease_whose_response_was_lost()
    {
        var record = new ShardRecord(count: 2);
        var lost = record.AcquireLease(new LeaseRequest("ann", Slot: 0, MaxCells: 2), nowMs: 1)!;
        var received = record.AcquireLease(new LeaseRequest("ann", Slot: 0, MaxCells: 2), nowMs: 2)!;
        Assert.Equal([received.Token], record.Leases.Select(l => l.Token));
        Assert.Equal(lost.Cells.Indices, received.Cells.Indices);
    }

    /// <summary>To hedge a lease is to give its unfinished cells to a second worker as well.</summary>
    [Fact]
    public void A_slow_lease_is_hedged_once_by_another_silo_and_the_hedge_can_be_hedged_after_the_original_ends()
    {
        var record = new ShardRecord(count: 4);
        record.AcquireLease(Ann, nowMs: 1);
        Assert.Null(record.Hedge(Ann with { Slot = 1 }, nowMs: 2, _ => LeaseHolderState.Suspected));
        Assert.Null(record.Hedge(new LeaseRequest("bob", Slot: 0, MaxCells: 4), nowMs: 2, _ => LeaseHolderState.Alive));
        var hedge = record.Hedge(new LeaseRequest("bob", Slot: 0, MaxCells: 2), 2, _ => LeaseHolderState.Suspected)!;
        Assert.Equal([2, 3], hedge.Cells.Indices);
        Assert.True(hedge is { IsHedge: true, Attempt: > 0 });
        Assert.Null(record.Hedge(new LeaseRequest("cid", Slot: 0, MaxCells: 4), 3, _ => LeaseHolderState.Suspected));
        record.Reclaim(l => l.Silo == "ann" ? LeaseHolderState.Dead : LeaseHolderState.Alive, _ => -1, _ => false);
        var secondHedge = record.Hedge(new LeaseRequest("cid", 0, 4), nowMs: 4, _ => LeaseHolderState.Suspected)!;
        Assert.Equal([2, 3], secondHedge.Cells.Indices);
    }

    private static IReadOnlyList<int> KillHolders(ShardRecord record, int currentCell) =>
        record.Reclaim(_ => LeaseHolderState.Dead, _ => currentCell, _ => false);
}

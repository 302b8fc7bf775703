using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>Tests of a shard's bookkeeping, including its invariants under random sequences of events.</summary>
public sealed class ShardRecordTests
{
    private const ulong QuarantineHash = 99;

    [Fact]
    public void Random_events_preserve_the_invariants_and_the_record_survives_serialisation() =>
        Gen.Select(Gen.Int[0, 9], Gen.Int[0, 4]).Array[1, 60].Sample(events =>
        {
            var record = new ShardRecord(count: 10, tasksToVerify: [0, 1, 2]);
            foreach (var (index, kind) in events)
            {
                Apply(record, index, kind);
                Assert.Equal(0, record.Failed.Except(record.Done).Count);
                var resultHash = record.Done.Contains(index) ? (ulong)index + 1 : 0;
                Assert.Equal(record.Failed.Contains(index) ? QuarantineHash : resultHash, record.GetHash(index));
                var bytes = record.ToBytes();
                record = ShardRecord.Read(bytes);
                Assert.Equal(bytes, record.ToBytes());
            }
        });

    [Fact]
    public void A_later_result_cannot_replace_the_first_on_its_own()
    {
        var record = new ShardRecord(count: 1);
        Assert.Equal(CommitOutcome.Stored, record.Commit(index: 0, hash: 7, isFailed: false, "ann"));
        Assert.Equal(CommitOutcome.Conflict, record.Commit(index: 0, hash: 8, isFailed: false, "bob"));
        Assert.Equal(CommitOutcome.Conflict, record.Commit(index: 0, hash: 8, isFailed: false, "bob"));
        Assert.Equal(7UL, record.GetHash(0));
    }

    [Fact]
    public void A_result_for_a_quarantined_cell_is_stale_and_not_a_conflict()
    {
        var record = new ShardRecord(count: 1);
        record.Quarantine(index: 0, QuarantineHash);
        Assert.Equal(CommitOutcome.Stale, record.Commit(index: 0, hash: 7, isFailed: false));
    }

    [Fact]
    public void One_silo_cannot_end_a_dispute_by_computing_the_reopened_task()
    {
        var record = new ShardRecord(count: 1);
        record.Commit(index: 0, hash: 7, isFailed: true, "ann");
        record.Commit(index: 0, hash: 8, isFailed: false, "bob");

        record.Reopen([0], mustVerify: true);
        record.Commit(index: 0, hash: 8, isFailed: false, "bob");

        Assert.False(record.IsComplete);
        Assert.True(record.Verification.CanVerify("ann", 0));
    }

    private static void Apply(ShardRecord record, int index, int kind)
    {
        switch (kind)
        {
            case 0:
                record.Reopen([index], mustVerify: true);
                break;
            case 1 when !record.Done.Contains(index):
                record.Quarantine(index, QuarantineHash);
                break;
            default:
                record.Commit(index, (ulong)index + 1, isFailed: false, $"silo{kind}");
                break;
        }
    }
}

using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;

namespace ScenarioGrid.Grains.Tests.Liveness;

public sealed class SiloSnapshotTests
{
    private const long RequestedMs = 100_000;

    private static readonly ShardLease Lease =
        new(Token: 7, Attempt: 0, "ann", Slot: 0, TakenMs: 0, IsHedge: false, new CellSet([0, 1]));

    [Theory]
    [InlineData(500, true, 1_000, double.MaxValue, LeaseHolderState.Alive)]
    [InlineData(500, true, 50_000, 5_000, LeaseHolderState.Suspected)]
    [InlineData(3_500, true, 4_000, double.MaxValue, LeaseHolderState.Suspected)]
    [InlineData(10_500, true, 11_000, double.MaxValue, LeaseHolderState.Dead)]
    [InlineData(10_500, false, 1_000, double.MaxValue, LeaseHolderState.Dead)]
    [InlineData(500, false, 10_000, double.MaxValue, LeaseHolderState.Alive)]
    [InlineData(500, false, 10_600, double.MaxValue, LeaseHolderState.Idle)]
    [InlineData(-1, false, 9_000, double.MaxValue, LeaseHolderState.Alive)]
    [InlineData(-1, false, 10_500, double.MaxValue, LeaseHolderState.Idle)]
    [InlineData(500, false, -20_000, double.MaxValue, LeaseHolderState.Alive)]
    public void The_state_of_a_lease_holder_follows_from_its_heartbeat_and_the_age_of_the_lease(
        long reportAgeMs, bool isWorking, long leaseAgeMs, double deadlineMs, LeaseHolderState expected) =>
        Assert.Equal(expected, CreateSnapshot(reportAgeMs, isWorking ? "job" : "other")
            .GetHolderState(Lease with { TakenMs = RequestedMs - leaseAgeMs }, "job", shard: 3, deadlineMs));

    [Fact]
    public void The_current_cell_is_matched_by_campaign_shard_and_token()
    {
        Assert.Equal(1, CreateSnapshot(reportAgeMs: 0, "job").GetCurrentCell(Lease, "job", shard: 3));
        Assert.Equal(-1, CreateSnapshot(reportAgeMs: 0, "job").GetCurrentCell(Lease, "job", shard: 4));
        Assert.Equal(-1, CreateSnapshot(reportAgeMs: 0, "other").GetCurrentCell(Lease, "job", shard: 3));
        Assert.Equal(-1, CreateSnapshot(0, "job").GetCurrentCell(Lease with { Token = 8 }, "job", shard: 3));
    }

    [Theory]
    [InlineData("job", 0, 2)]
    [InlineData("job", 1, 1)]
    [InlineData("other", 0, 1)]
    public void Only_the_cells_that_a_holder_has_started_are_counted(string campaign, int firstCell, int started) =>
        Assert.Equal(started,
            CreateSnapshot(reportAgeMs: 0, campaign).CountStartedCells(
                Lease with { Cells = new CellSet(Enumerable.Range(firstCell, 16)) }, "job", shard: 3));

    [Fact]
    public void A_silo_that_shut_down_cleanly_is_removed_but_not_dead()
    {
        Assert.Equal((true, false), GetState(reportAgeMs: -1));
        Assert.Equal((true, true), GetState(reportAgeMs: 10_001));
        Assert.Equal((false, false), GetState(reportAgeMs: 9_999));

        static (bool IsDeadOrRemoved, bool IsDead) GetState(long reportAgeMs)
        {
            var silos = CreateSnapshot(reportAgeMs, "job");
            return (silos.IsDeadOrRemoved("ann"), silos.IsDead("ann"));
        }
    }

    /// <summary>
    /// Creates a snapshot in which the silo "ann" computes cell 1 of shard 3. A negative heartbeat age leaves the silo
    /// out.
    /// </summary>
    private static SiloSnapshot CreateSnapshot(long reportAgeMs, string campaign)
    {
        var worker = new HeartbeatService.WorkerActivity(campaign, Shard: 3, Lease.Token, Shard.FirstCell(3) + 1);
        var payload = new HeartbeatService.HeartbeatPayload(
            Engine: "1", StartedMs: 0, "working", Cells: 0, PathTicksPerSecond: 0, [worker], "host");
        var heartbeat = new HeartbeatRecord("ann", JsonSerializer.SerializeToUtf8Bytes(payload), reportAgeMs);
        return new SiloSnapshot(reportAgeMs < 0 ? [] : [heartbeat], RequestedMs);
    }
}

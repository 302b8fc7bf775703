using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Scheduling;

namespace ScenarioGrid.Grains.Tests.Scheduling;

public sealed class FairShareTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void Campaigns_share_the_workers_by_priority_regardless_of_cell_size() =>
        Gen.Select(Gen.Double[1, 100], Gen.Double[1, 100], Gen.Double[1, 100]).Sample((low, normal, high) =>
        {
            var scheduler = new FairShare();
            var workReceived = new Dictionary<string, double>();
            CampaignRecord[] campaigns =
                [Record("l", Priority.Low), Record("n", Priority.Normal), Record("h", Priority.High)];
            var fractions = FairShare.GetFractions(campaigns);
            double[] sizes = [low, normal, high];
            for (var turn = 0; turn < 40_000; turn++)
            {
                var next = scheduler.Order(campaigns)[0];
                var size = sizes[Array.IndexOf(campaigns, next)];
                scheduler.Charge(next, size, fractions[next.Id]);
                workReceived[next.Id] = workReceived.GetValueOrDefault(next.Id) + size;
            }

            var total = workReceived.Values.Sum();
            foreach (var (campaign, weight) in campaigns.Zip([1.0, 4, 16]))
            {
                var share = weight / (1 + 4 + 16);
                Assert.InRange(workReceived[campaign.Id] / total, 0.95 * share, 1.05 * share);
            }
        }, iter: 5);

    [Fact]
    public void A_new_or_previously_idle_campaign_neither_starves_nor_monopolises_the_workers()
    {
        var scheduler = new FairShare();
        // The campaign "stuck" has no work available until the last loop.
        CampaignRecord[] initial = [Record("busy", Priority.Normal), Record("stuck", Priority.Normal)];
        for (var turn = 0; turn < 1000; turn++)
        {
            scheduler.Order(initial);
            scheduler.Charge(initial[0], seconds: 1, fraction: 0.5);
        }

        CampaignRecord[] withNew = [.. initial, Record("new", Priority.Normal)];
        var turns = new Dictionary<string, int>();
        for (var turn = 0; turn < 100; turn++)
        {
            var next = scheduler.Order(withNew).First(c => c.Id != "stuck");
            scheduler.Charge(next, seconds: 1, fraction: 0.5);
            turns[next.Id] = turns.GetValueOrDefault(next.Id) + 1;
        }

        Assert.InRange(turns["new"], 48, 52);
        for (var turn = 0; turn < 90; turn++)
        {
            var next = scheduler.Order(withNew)[0];
            scheduler.Charge(next, seconds: 1, fraction: 0.5);
            turns[next.Id] = turns.GetValueOrDefault(next.Id) + 1;
        }

        Assert.InRange(turns["stuck"], 28, 32);
    }

    private static CampaignRecord Record(string id, Priority priority) =>
        new(id, "ann", Engine: "1", Cells: 10, priority, ContentHash: id, SubmittedMs: 0);
}
